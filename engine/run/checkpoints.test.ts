import { expect, it } from "vitest";
import { SPEC, TestSession } from "../../e2e/fixtures/gateway/test-session.ts";
import { WatchCreateRequest } from "../systems/etcd/core/api/messages.ts";
import { create } from "../systems/etcd/core/api/proto.ts";
import { Checkpoints } from "./checkpoints.ts";
import { type Checkpoint, checkpointHere, RunExecution } from "./execution.ts";
import { Run } from "./run.ts";
import { ALL_SYSTEMS } from "./systems.ts";

const EVENTS = 200_000;

function checkpointsOfRun(copiedItems: number): readonly Checkpoint[] {
  const checkpoints = new Checkpoints();
  for (let n = 0; n <= EVENTS; n += 100)
    if (checkpoints.isDue(n)) checkpoints.add({ position: { n, at: n, commands: 0 }, copiedItems } as Checkpoint);
  return checkpoints.all;
}

it("keeps small checkpoints 8,000 events apart", () => {
  expect(checkpointsOfRun(200).map(({ position }) => position.n)).toEqual(
    Array.from({ length: 25 }, (_, i) => 8_000 * (i + 1)),
  );
});

it("copies about as much in a run with ten times the clients", () => {
  const copied = (items: number): number => items * checkpointsOfRun(items).length;
  expect(copied(3_000) / copied(300)).toBeLessThan(1.5);
});

it("counts every watch in a checkpoint's size, although the view shows only 100", async () => {
  const test = new TestSession(new Run(SPEC, [], undefined, ALL_SYSTEMS));
  const size = async (): Promise<number> => checkpointHere(await test.run.lookahead()).copiedItems;
  await test.pass(5_000);
  await test.open(1);
  const before = await size();
  for (let i = 0; i < 150; i += 1)
    await test.ask(1, "Watch/Watch", { createRequest: create(WatchCreateRequest, { key: "k" }) });
  expect((await size()) - before).toBeGreaterThan(140);
});

it("an execution without a hash refuses to give one", () => {
  const execution = new RunExecution(SPEC, null, ALL_SYSTEMS, { hashes: false });
  expect(() => execution.hash).toThrow(/hash/);
});
