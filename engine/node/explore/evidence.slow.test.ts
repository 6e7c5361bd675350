/** Scripted clients on a manual clock: what the search plans from their clean run, and how it tells their failure. */
import { describe, expect, it } from "vitest";
import { readFaults } from "../../gateway/faults/file.ts";
import { HeadlessRun } from "../../gateway/headless-run.ts";
import type { RunNotice } from "../../gateway/notices.ts";
import { bytesOf } from "../../../e2e/fixtures/gateway/client.ts";
import { lease, replayed, SPEC, TestSession } from "../../../e2e/fixtures/gateway/test-session.ts";
import { ALL_SYSTEMS } from "../../run/systems.ts";
import type { ProcessId } from "../../bus/command.ts";
import * as m from "../../systems/etcd/core/api/messages.ts";
import { type AnyMethod, isStream } from "../../systems/etcd/core/api/methods.ts";
import { create } from "../../systems/etcd/core/api/proto.ts";
import { evidenceOf, hasCompetition } from "./evidence/reader.ts";
import type { WorkerKinds } from "./evidence/workers.ts";
import { type PlannedRun, plannedRunsOf } from "./planned-runs.ts";
import { narrativeOf } from "./narrative.ts";
import { DEFAULT_KINDS } from "./priority.ts";
import { lineOf } from "./testing.ts";
import { callTable } from "./text.ts";

/** Where workers 1, 2 and 3 run: as processes A, B and C, or in A with a connection each, or in A with one. */
type Layout = "processes" | "connections" | "leases";

async function start(layout: Layout, fault = "") {
  const events: RunNotice[] = [];
  let faulted: object | undefined;
  let last: object | undefined;
  const run: HeadlessRun = new HeadlessRun(ALL_SYSTEMS, SPEC, {
    faults: readFaults(fault, SPEC.config),
    onNotice(notice) {
      events.push(notice);
      if (notice.type === "injected") faulted ??= last;
    },
    onCall: (call) => void (last = { ...call, time: run.time }),
  });
  run.warmUp();
  const test = new TestSession(run);
  await test.pass(1_000);
  const slotOf = (n: number) => (layout === "processes" ? n : 1);
  const connectionOf = (n: number) => (layout === "leases" ? 1 : n);
  for (const n of layout === "leases" ? [1] : [1, 2, 3]) {
    const slot = slotOf(n);
    await test.sendInput(
      { do: "open", connection: n, to: "n1" as ProcessId, name: " ABC"[slot]!, instance: slot },
      slot,
    );
  }
  /** @returns a function that says whether the reply has arrived */
  async function ask(n: number, method: AnyMethod, fields: object) {
    const [connection, call, bytes] = [connectionOf(n), (test.calls += 1), bytesOf(method, fields)];
    const input = { do: "call", connection, call, method, token: null, hasLeader: false } as const;
    await test.sendInput({ ...input, bytes: isStream(method) ? null : bytes }, slotOf(n));
    if (isStream(method)) await test.sendInput({ do: "send", connection, call, bytes }, slotOf(n));
    return () => test.received.some((one) => one.is === "message" && one.call === call);
  }
  const txn = (n: number, compare: Partial<m.Compare>, op: Partial<m.RequestOp>) =>
    ask(n, "KV/Txn", { compare: [create(m.Compare, compare)], success: [create(m.RequestOp, op)] });
  return {
    ask,
    events,
    run,
    pass: (ms: number) => test.pass(ms),
    grant: (n: number, ttl = 2, id = n) => ask(n, "Lease/LeaseGrant", { id: lease(id), ttl }),
    renew: (n: number) => ask(n, "Lease/LeaseKeepAlive", { id: lease(n) }),
    tryLock: (n: number, key = "/lock", id = n) =>
      txn(
        n,
        { key, target: "CREATE", createRevision: 0 },
        { requestPut: create(m.PutRequest, { key, value: `w${n}`, lease: lease(id) }) },
      ),
    unlock: (n: number, key = "/lock") =>
      txn(n, { key, target: "VALUE", value: `w${n}` }, { requestDeleteRange: create(m.DeleteRangeRequest, { key }) }),
    watch: (n: number, key: string) => ask(n, "Watch/Watch", { createRequest: create(m.WatchCreateRequest, { key }) }),
    tell(planned: Partial<PlannedRun>, exitCode: number | null = 1, usualHold = 0) {
      const kinds: WorkerKinds = new Map(layout === "processes" ? [] : [["A", layout]]);
      const trial = { faulted, report: { events }, exitCode, limit: 9 };
      const { moments, ending } = narrativeOf(
        { seconds: 3, ...planned } as PlannedRun,
        trial as never,
        evidenceOf(run.record, kinds),
        usualHold,
      );
      return [...moments.map(({ sentence }) => sentence), ...ending].map((text) => text.replace(/\d+\.\d{3} s/g, "…"));
    },
  };
}

/** Two workers take the lock in turn, and work for 300 ms without a call. */
async function cleanRun(layout: Layout) {
  const test = await start(layout);
  for (const n of [1, 2]) await test.grant(n);
  for (const n of [1, 2]) await test.tryLock(n);
  await test.watch(2, "/lock");
  await test.pass(180);
  await test.unlock(1);
  await test.tryLock(2);
  await test.pass(300);
  await test.unlock(2);
  return { ...evidenceOf(test.run.record), seconds: 1, hasCompeted: hasCompetition(test.run.record) };
}

describe("the plan", () => {
  it("starts with a pause inside the holder's work, which lasts until the rival has finished", async () => {
    const lines = plannedRunsOf(await cleanRun("processes"), DEFAULT_KINDS).map(lineOf);
    const between = lines.filter((line) => /^\d+ms after a client calls Txn/.test(line));
    expect(lines[0]).toMatch(
      /^1[67]\dms after a client calls Txn on \/lock, pause the caller for 12s or until another client releases the lock$/,
    );
    expect(new Set(between.map((line) => Number.parseInt(line, 10))).size).toBe(3);
    expect(between).toContainEqual(expect.stringMatching(/until another client has held the lock for 1\d\dms$/));
    expect(lines.filter((line) => /isolate|delay the reply/.test(line))).toEqual([]);
    expect(readFaults(lines.join("\n"), SPEC.config)).toHaveLength(lines.length);
  });

  it.each([
    ["connections", "connection"],
    ["leases", "lease"],
  ] as const)("tells workers apart by their %s, and singles one out", async (layout, what) => {
    const clean = await cleanRun(layout);
    const lines = plannedRunsOf(clean, DEFAULT_KINDS).map(lineOf);
    expect([[...clean.workers], clean.hasCompeted]).toEqual([[["A", layout]], true]);
    expect(clean.takes.map(({ worker }) => worker)).toEqual(["A (worker 1)", "A (worker 2)"]);
    expect(callTable(clean.calls.sites).find((row) => row.includes("Watch"))).not.toContain("holding");
    for (const fault of ["delay the reply by", `isolate the caller's ${what} for`])
      expect(lines.slice(0, 8)).toContain(
        `when a client calls Txn on /lock, ${fault} 12s or until another client releases the lock`,
      );
    expect(lines[0]).toMatch(/^when a client calls Txn on \/lock, delay the reply .* has held the lock for \d+ms$/);
    // No rival can go ahead while the whole process is paused.
    expect(lines.filter((line) => /pause.*until|the holder/.test(line))).toEqual([]);
    expect(readFaults(lines.join("\n"), SPEC.config)).toHaveLength(lines.length);
  });

  it("tells apart workers that queue with plain puts, but not services that only register", async () => {
    const test = await start("leases");
    for (const n of [1, 2]) {
      await test.grant(n);
      await test.ask(n, "KV/Put", { key: `/queue/${n}`, value: `w${n}`, lease: lease(n) });
      await test.pass(50);
    }
    expect([evidenceOf(test.run.record).workers.size, hasCompetition(test.run.record)]).toEqual([0, false]);
    await test.ask(2, "Watch/Watch", { createRequest: create(m.WatchCreateRequest, { key: "/queue/1" }) });
    await test.pass(50);
    const { workers, waits } = evidenceOf(test.run.record);
    expect([[...workers], hasCompetition(test.run.record)]).toEqual([[["A", "leases"]], true]);
    expect(waits).toEqual([{ worker: expect.not.stringContaining("worker 1"), key: "/queue/1", how: "watch" }]);
  });

  it("sees one worker in a process that takes the lock twice, and no competition", async () => {
    const test = await start("connections");
    for (const n of [1, 2]) for (const step of [test.grant, test.tryLock, test.unlock]) await step(n);
    expect([evidenceOf(test.run.record).workers.size, hasCompetition(test.run.record)]).toEqual([0, false]);
  });
});

describe("competition", () => {
  const failedTxn = (key: string) => ({ compare: [create(m.Compare, { key, target: "VALUE", value: "other" })] });
  it.each([
    [1, "/data", false],
    [2, "/unrelated", false],
    [2, "/data", true],
  ])("after A put /data, and client %i failed a comparison of %s: %s", async (n, key, expected) => {
    const test = await start("processes");
    await test.ask(1, "KV/Put", { key: "/data", value: "1" });
    await test.ask(n, "KV/Txn", failedTxn(key));
    expect(hasCompetition(test.run.record)).toBe(expected);
  });

  it.each([
    [true, [["A", "leases"]]],
    [false, []],
  ])("that only a fault causes shows two workers, if the first lease is still in use: %s", async (isRenewed, kinds) => {
    const test = await start("leases");
    for (const n of [1, 2]) for (const step of [test.grant, test.tryLock]) await step(n);
    if (isRenewed) await test.renew(1);
    expect([...evidenceOf(test.run.record, new Map()).workers]).toEqual(kinds);
  });
});

it.each([
  ["a key without a lease", "jobs/1", { key: "jobs/1" }],
  ["the key of a nested lock", "jobs/7/1", { key: "jobs/7/1", lease: lease(1) }],
])("a client does not acquire a lock behind %s, until that is deleted", async (_, key, put) => {
  const test = await start("processes");
  const said = () =>
    test.events.flatMap((one) =>
      one.type === "warning" ? one.message : "lock" in one ? `${one.client} ${one.type} ${one.lock}` : [],
    );
  for (const n of [1, 2]) await test.grant(n, 60);
  await test.ask(1, "KV/Put", put);
  const hasReply = await test.ask(2, "Lock/Lock", { name: "jobs", lease: lease(2) });
  await test.renew(2);
  expect([hasReply(), said()]).toEqual([false, [expect.stringContaining(`B waits for jobs behind ${key}`)]]);
  await test.ask(1, "KV/DeleteRange", { key });
  await test.pass(100);
  expect([hasReply(), said().slice(1)]).toEqual([true, ["B acquired jobs"]]);
});

describe("the account", () => {
  it("of a plain delete on a shared connection names it, although the caller is uncertain", async () => {
    const test = await start("leases", "when a client calls LeaseGrant, crash n3 for 9s");
    await test.grant(1);
    await test.tryLock(1);
    await test.pass(2_700);
    await test.grant(2, 60);
    await test.tryLock(2);
    await test.ask(1, "KV/DeleteRange", { key: "/lock" });
    expect(test.tell({ kind: "leader-crash" })).toContain(
      "A worker of A deleted /lock without a comparison, while A (worker 2) held it. The cluster cannot tell which one, but A (worker 1) had lost that lock before.",
    );
  });

  it("of a late watch counts the events that it missed", async () => {
    const test = await start("processes", "when B calls Watch, delay the request by 1s");
    await test.ask(2, "KV/Range", { key: "/k" });
    await test.watch(2, "/k");
    for (const value of ["1", "2", "3"]) await test.ask(1, "KV/Put", { key: "/k", value });
    await test.pass(1_000);
    expect(test.tell({ kind: "delayed-request" }).join()).toContain(
      "it missed 3 events, the last of them the put of /k",
    );
  });

  it.each(["connections", "leases"] as const)(
    "of an ownerless key names the workers that went on without it: %s",
    async (layout) => {
      const test = await start(layout, "when a client calls Txn, drop the reply");
      for (const n of [1, 2, 3]) await test.grant(n, 60);
      for (const n of [1, 2, 3]) await test.tryLock(n);
      await test.grant(2, 60, 4);
      await test.tryLock(2, "/lock", 4);
      for (const n of [2, 3]) await test.unlock(n);
      expect(test.tell({ kind: "lost-reply" }).slice(0, 5)).toEqual([
        "A (worker 1) called Txn on /lock, and the reply was dropped. The request had taken effect: it put /lock on a lease of 60 s.",
        "A (worker 2) tried to release /lock, which it had not acquired: its last attempt was refused at ….",
        "A (worker 3) tried to release /lock, which it had not acquired: its last attempt was refused at ….",
        "The command exited with code 1.",
        "A (worker 1) never released /lock, and made no call after …. Its lease of 60 s had not expired yet.",
      ]);
      // If the workers usually hold it for longer, it was merely in use.
      expect(test.tell({ kind: "lost-reply" }, 1, 5).join()).not.toContain("never released");
    },
  );

  it.each(["connections", "leases"] as const)(
    "of a hang names who waits for whom, and the cycle: %s",
    async (layout) => {
      const test = await start(layout, "when a client calls Txn, drop the reply");
      const predecessor = (n: number, maxCreateRevision: number) =>
        test.ask(n, "KV/Range", {
          key: "q/",
          rangeEnd: "q0",
          sortTarget: "CREATE",
          sortOrder: "DESCEND",
          limit: 1,
          maxCreateRevision,
        });
      for (const n of [1, 2, 3]) await test.grant(n, 60);
      for (const n of [1, 2, 3, 1]) await test.tryLock(n, `q/${n}`);
      // Worker 1 goes by the revision of its retry, and not by that of its key.
      for (const [n, revision, key] of [
        [2, 2, "q/1"],
        [3, 3, "q/2"],
        [1, 3, "q/2"],
      ] as const) {
        await predecessor(n, revision);
        await test.watch(n, key);
      }
      for (const n of [1, 2, 3]) await test.renew(n);
      expect(test.tell({ kind: "lost-reply" }, null).slice(1, 8)).toEqual([
        "A (worker 1) called Txn on q/1 again, which changed nothing.",
        "The command did not finish within 9 s.",
        "A (worker 2) still watched q/1, which A (worker 1) had put in revision 2.",
        "A (worker 3) still watched q/2, which A (worker 2) had put in revision 3.",
        "A (worker 1) still watched q/2, which A (worker 2) had put in revision 3.",
        "That is a deadlock: A (worker 2) waited for A (worker 1), which waited for A (worker 2). Their leases were still being renewed.",
        "A (worker 1) was ahead of the others in the queue, and yet waited for a later key.",
      ]);
    },
  );

  it.each([
    [1, undefined],
    [2, "That is a deadlock: A waited for itself."],
  ])("of a watch on one's own place in a queue, after %i attempts to take it", async (attempts, sentence) => {
    const test = await start("processes", "when a client calls LeaseGrant, crash n3 for 3s");
    const key = `/queue/${lease(1)}`;
    await test.grant(1, 60);
    for (let i = 0; i < attempts; i += 1) await test.tryLock(1, key);
    await test.watch(1, key);
    expect(test.tell({ kind: "leader-crash" }, null).find((one) => one.includes("deadlock"))).toBe(sentence);
  });

  it("of two locks that were taken in opposite orders names the cycle", async () => {
    const test = await start("processes", "when a client calls LeaseGrant, crash n3 for 3s");
    for (const n of [1, 2]) await test.grant(n, 60);
    for (const [n, name] of [
      [1, "x"],
      [2, "y"],
      [1, "y"],
      [2, "x"],
    ] as const)
      await test.ask(n, "Lock/Lock", { name, lease: lease(n) });
    expect(test.tell({ kind: "leader-crash" }, null).at(-1)).toBe(
      "That is a deadlock: A waited for B, which waited for A.",
    );
  });

  it("of a hand-made lock names the expiry, the rival and the late write", async () => {
    const test = await start("processes", "when A calls Put on /n, delay the request by 3s");
    await test.grant(1);
    await test.ask(1, "KV/Put", { key: "/lock", lease: lease(1) });
    await test.ask(1, "KV/Put", { key: "/n", value: "1" });
    await test.pass(2_600);
    await test.grant(2);
    await test.ask(2, "KV/Put", { key: "/lock", lease: lease(2) });
    await test.ask(2, "KV/Put", { key: "/n", value: "1" });
    await test.pass(500);
    await test.ask(2, "KV/DeleteRange", { key: "/lock" });
    expect(test.tell({ kind: "delayed-request" })).toEqual([
      "A called Put on /n, and the request was delayed by 3 s.",
      "A’s lease expired. etcd deleted /lock in revision 3.",
      "B wrote /lock. It was the first write to that key after A’s lease expired.",
      "The delayed Put of A reached etcd.",
      "A changed /n after its lease had expired. The key had last been written by B.",
      "The command exited with code 1.",
      "No lock was recognised, so this account names only leases and keys.",
    ]);
  });

  it("of a watch without a start revision names the event that it missed", async () => {
    const test = await start("processes", "when B calls Watch, delay the request by 1s");
    for (const n of [1, 2]) await test.grant(n, 60);
    for (const n of [1, 2]) await test.tryLock(n);
    await test.watch(2, "/lock");
    await test.unlock(1);
    await test.pass(1_000);
    expect(test.tell({ kind: "delayed-request" }, null).slice(2)).toEqual([
      "The watch of B on /lock began at revision 4, so it missed the deletion of /lock in revision 3.",
      "The command did not finish within 9 s.",
      "B still watched /lock, where no leased key was left.",
    ]);
  });
});

describe("a fault that waits for a rival", () => {
  it.each([
    ["processes", "pause the caller for 20s"],
    ["connections", "isolate the caller's connection for 20s"],
    ["leases", "isolate the caller's lease for 20s"],
    ["leases", "delay the reply by 20s"],
  ] as const)("in %s: %s, until another client releases the lock", async (layout, fault) => {
    const test = await start(layout, `when a client calls Txn, ${fault} or until another client releases the lock`);
    await test.grant(1);
    await test.grant(2, 60);
    const hasReply = await test.tryLock(1);
    await test.pass(1_000);
    // An isolated worker's renewal does not arrive.
    if (fault.startsWith("isolate")) await test.renew(1);
    await test.pass(1_600);
    expect([(await test.tryLock(2))(), test.run.state.value("/lock")]).toEqual([true, "w2"]);
    await test.pass(4_000);
    expect(hasReply()).toBe(false);
    await test.unlock(2);
    expect(hasReply()).toBe(true);
    expect(test.events.filter(({ type }) => type === "ended")).toHaveLength(1);
    expect(replayed(test.run.record, 20).hash).toBe(test.run.record.hash);
  });

  it("begins some time after a call, and ends partway through the rival's hold or else at its limit", async () => {
    const lasted = async (hasRival: boolean) => {
      const test = await start(
        "processes",
        "200ms after A calls Txn, pause the caller for 6s or until another client has held the lock for 1s",
      );
      for (const step of [test.grant, test.tryLock]) await step(1);
      await test.pass(3_000);
      if (hasRival) for (const step of [test.grant, test.tryLock]) await step(2);
      await test.pass(4_000);
      const timeOf = (type: string) => test.events.find((one) => one.type === type)!.time;
      expect(timeOf("injected") - timeOf("acquired")).toBeCloseTo(0.2, 1);
      return timeOf("ended") - timeOf("injected");
    };
    expect([await lasted(true), await lasted(false)]).toEqual([expect.closeTo(3.9, 1), expect.closeTo(6)]);
  });
});
