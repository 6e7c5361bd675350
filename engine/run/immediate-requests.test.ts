import { expect, it } from "vitest";
import { MS } from "../base/units.ts";
import type { Command, ProcessId } from "../bus/command.ts";
import type { RegisterCall } from "../trace/view.ts";
import { DEFAULT_CONFIG } from "./config.ts";
import { Run } from "./run.ts";
import { ALL_SYSTEMS } from "./systems.ts";

const CLIENT = "c1" as ProcessId;
const MEMBERS = ["n1", "n2", "n3", "n4", "n5"] as ProcessId[];
const OLD_LEADER = "n5" as ProcessId;

const write = (value: string, member: ProcessId | null): Command => ({
  type: "write",
  client: CLIENT,
  member,
  value,
  immediate: true,
});
const isolate = (...ids: ProcessId[]): Command => ({
  type: "partition",
  groups: [...ids.map((id) => [id]), MEMBERS.filter((id) => !ids.includes(id))],
});
const callsOf = (run: Run): RegisterCall[] => (run.keyframe().clients ?? []).flatMap(({ requests }) => requests);
const outcomesOf = (run: Run): string[] => callsOf(run).map(({ outcome }) => outcome);

function leaderOf(run: Run): ProcessId {
  const leaders = (run.keyframe().members ?? []).filter(({ role }) => role === "leader");
  return leaders.reduce((newest, one) => (one.term > newest.term ? one : newest)).id;
}

/** Takes commands, and numbers of milliseconds to let pass. */
async function play(run: Run, ...steps: (Command | number)[]): Promise<void> {
  for (const step of steps) {
    if (typeof step === "number") await run.advance(run.position.at + step * MS);
    else if (run.command(step) !== null) throw new Error(`Refused: ${JSON.stringify(step)}`);
  }
  expect(run.keyframe().violation).toBeNull();
}

/** The isolated leader has had x=1 for 400 of the client's 1,200 ms, and the others have elected a leader. */
async function withPendingWrite(): Promise<Run> {
  const run = new Run({ seed: 7, config: DEFAULT_CONFIG }, [], undefined, ALL_SYSTEMS);
  await play(run, 800, isolate(OLD_LEADER), write("x=1", OLD_LEADER), 400);
  return run;
}

it("a write and a read at the new leader overtake a write to the old leader", async () => {
  const run = await withPendingWrite();
  const member = leaderOf(run);
  await play(
    run,
    write("x=2", member),
    150,
    { type: "read", client: CLIENT, member, serializable: false, immediate: true },
    150,
  );
  expect(outcomesOf(run)).toEqual(["pending", "done", "done"]);
  expect(run.keyframe().clients).toMatchObject([{ step: "await", member: OLD_LEADER }]);
  await play(run, 1_000);
  expect(callsOf(run)).toMatchObject([
    { outcome: "unknown", why: "request-timeout", fate: "lost" },
    { fate: "committed" },
    { value: "x=2" },
  ]);
  expect(run.keyframe().clients).toMatchObject([{ step: "idle" }]);
});

it("a third leader answers while two writes are pending, and a crash ends only its own write", async () => {
  const run = await withPendingWrite();
  const second = leaderOf(run);
  await play(run, isolate(OLD_LEADER, second), write("x=2", second), 500);
  await play(run, write("x=3", leaderOf(run)), 150);
  expect(outcomesOf(run)).toEqual(["pending", "pending", "done"]);
  await play(run, { type: "crash", process: second }, 50);
  expect(outcomesOf(run)).toEqual(["pending", "unknown", "done"]);
});

it("each write to one member has its own timeout, which survives a pause of the client", async () => {
  const run = await withPendingWrite();
  await play(run, { type: "pause", process: OLD_LEADER }, write("x=2", OLD_LEADER), 1_000);
  expect(outcomesOf(run)).toEqual(["unknown", "pending"]);
  await play(run, { type: "pause", process: CLIENT }, 10, { type: "resume", process: CLIENT }, 400);
  expect(outcomesOf(run)).toEqual(["unknown", "unknown"]);
});

it("a client's crash leaves no write pending", async () => {
  const run = await withPendingWrite();
  await play(run, write("x=2", null), 1, { type: "crash", process: CLIENT }, 100);
  await play(run, { type: "restart", process: CLIENT }, 100, write("x=3", leaderOf(run)), 200);
  expect(outcomesOf(run)).toEqual(["unknown", "unknown", "done"]);
});

it("seeking among overlapping writes reproduces the run", async () => {
  const run = await withPendingWrite();
  const round = [write("a", OLD_LEADER), write("b", leaderOf(run)), 100];
  await play(run, { type: "pause", process: OLD_LEADER }, ...Array.from({ length: 300 }, () => round).flat());
  const { hash } = run;
  const calls = callsOf(run);
  run.seek(run.position.at - 500 * MS);
  await play(run, 500);
  expect([run.hash, callsOf(run)]).toEqual([hash, calls]);
});
