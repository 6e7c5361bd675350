/** The page's side of the gateway: a session and the page's own calls on one run. */
import { describe, expect, it } from "vitest";
import { present } from "../base/assert.ts";
import { BoundedRecord } from "../gateway/bounded-record.ts";
import { replayed, SPEC, TestSession } from "../../e2e/fixtures/gateway/test-session.ts";
import { FILE_LIMITS, runFileOf, type RunLimits } from "../run/run-file.ts";
import type { Run } from "../run/run.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import type { ProcessId } from "../bus/command.ts";
import { createCoordinator, type Enqueue } from "./coordinator.ts";

const RUN_ID = "w";
const [P1, P2, N1] = ["p1", "p2", "n1"] as [ProcessId, ProcessId, ProcessId];

async function start(limits: Partial<RunLimits> = {}) {
  let inTurn: Enqueue | undefined;
  const page = createCoordinator(ALL_SYSTEMS, null, (turns) => (inTurn = turns));
  await page.open(RUN_ID, SPEC, [], null);
  const run: Run = await present(inTurn, "turns")(RUN_ID, (opened) => opened.run);
  run.guard = new BoundedRecord({ ...FILE_LIMITS, ...limits });
  const test = new TestSession(run);
  await test.pass(3_000);
  for (const n of [1, 2]) await test.open(n);
  return { page, run, test };
}

/** Puts "early" within the record and "late" after its end. */
async function overfilled() {
  const { page, run, test } = await start({ commands: 4 });
  const before = run.position.at;
  for (const value of ["early", "early", "late", "late"]) await test.ask(1, "KV/Put", { key: "k", value });
  return { page, run, test, before, record: await page.recording(RUN_ID) };
}

describe("a full record", () => {
  it.each([
    ["bytes", { bytes: 20_000 }],
    ["commands", { commands: 5 }],
    ["events", { events: 600 }],
  ])("at the limit of %s is reported, keeps serving, and gives a file that replays", async (_, limits) => {
    const { page, run, test } = await start(limits);
    expect((await page.advance(RUN_ID, 0, 1)).recordEndsAt).toBeUndefined();
    for (let i = 0; i < 30; i += 1)
      expect(await test.ask(1, "KV/Put", { key: "k", value: '\0\xff"'.repeat(200) })).not.toBe("");
    const { refused, update } = await page.dispatch(RUN_ID, { type: "crash", process: "n3" as ProcessId });
    const record = await page.recording(RUN_ID);
    expect([refused, update.recordEndsAt, test.session.status.connections]).toEqual([null, record.at, 2]);
    expect(record.at).toBeLessThan(update.headAt);
    expect(run.commands.length).toBeLessThan(30);
    expect(runFileOf(record)).not.toContain('"crash"');
    expect(replayed(record).hash).toBe(record.hash);
  });

  it("seeking to the head stays there; seeking into the unrecorded part discards it", async () => {
    const { page, run, test, record } = await overfilled();
    const { hash, head } = run;
    expect(await page.seek(RUN_ID, head.at)).toMatchObject({ hash, recordEndsAt: record.at });
    expect(await test.ask(1, "KV/Range", { key: "k" })).toContain("late");
    expect(await page.seek(RUN_ID, head.at - 1)).toMatchObject({
      hash: record.hash,
      headAt: record.at,
      recordEndsAt: undefined,
      furthest: { n: record.n },
    });
    await test.open(3);
    expect(await test.ask(3, "KV/Range", { key: "k" })).toContain("early");
    const again = await page.recording(RUN_ID);
    expect([again.commands, replayed(again).hash]).toEqual([record.commands, again.hash]);
  });

  it("stepping back leaves the unrecorded part, even right after the disconnect at the end of the record", async () => {
    const { page, run, test, record } = await overfilled();
    test.session.speed = 0;
    await page.seek(RUN_ID, run.head.at - 1);
    await test.pass(20);
    expect((await page.stepBack(RUN_ID, "event")).delta.n).toBeLessThanOrEqual(record.n);
    expect(test.session.status.state).toBe("past");
  });

  it("a new branch is served without a record, and the old branch keeps its recorded part", async () => {
    const { page, test, before, record } = await overfilled();
    await page.seek(RUN_ID, before);
    await test.open(3);
    await test.ask(3, "KV/Put", { key: "k", value: "branch" });
    expect(await test.ask(3, "KV/Range", { key: "k" })).toContain("branch");
    const branched = await page.recording(RUN_ID);
    expect(replayed(branched).hash).toBe(branched.hash);
    expect(branched.futures).toMatchObject([{ commands: record.commands, n: record.n, at: record.at }]);
    await page.switchBranch(RUN_ID, 0);
    expect((await page.seek(RUN_ID, record.at)).hash).toBe(record.hash);
    expect((await page.recording(RUN_ID)).futures).toMatchObject([{ n: branched.n, at: branched.at }]);
  });

  it("members take snapshots when large values fill their logs", async () => {
    const { run, test } = await start({ bytes: 32 * 80_000 });
    for (let revision = 2; revision < 11; revision += 1) {
      await test.ask(1, "KV/Put", { key: "k", value: "v".repeat(10_000) });
      await test.ask(1, "KV/Compact", { revision });
    }
    expect(run.commands.filter(({ command }) => command.type === "snapshot")).toHaveLength(3);
  });
});

describe("faults on a slot", () => {
  const links = [{ from: P1, to: N1 }];

  it("are reported to the ports as of the displayed time", async () => {
    const { page, run, test } = await start();
    const faultedAfter = async (call: Promise<unknown>): Promise<readonly string[]> => {
      await call;
      await test.pass(40);
      return test.faulted;
    };
    const quality = { ...SPEC.config.network, lossPerMillion: 1 };
    expect(await faultedAfter(page.dispatch(RUN_ID, { type: "cut", links }))).toEqual([P1]);
    const whileCut = run.position.at - 1;
    expect(await faultedAfter(page.dispatch(RUN_ID, { type: "link", link: { from: N1, to: P2 }, quality }))).toEqual([
      P1,
      P2,
    ]);
    expect(await faultedAfter(page.dispatch(RUN_ID, { type: "mend", links }))).toEqual([P2]);
    test.session.speed = 0;
    expect(await faultedAfter(page.seek(RUN_ID, whileCut))).toEqual([P1]);
  });

  it("count as inherited by another process until they end, but not by one that reconnects", async () => {
    const { page, test } = await start();
    await page.dispatch(RUN_ID, { type: "cut", links });
    await test.sendInput({ do: "open", connection: 3, to: N1, name: "A", instance: 1 }, 1);
    expect(test.session.status.inherited).toEqual([]);
    await test.sendInput({ do: "open", connection: 4, to: N1, name: "A", instance: 9 }, 1);
    expect([test.session.status.inherited, test.clientsWithInheritedFault]).toEqual([[P1], ["A"]]);
    await page.dispatch(RUN_ID, { type: "mend", links });
    await test.pass(20);
    expect(test.session.status.inherited).toEqual([]);
  });
});
