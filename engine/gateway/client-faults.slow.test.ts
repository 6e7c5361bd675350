import { describe, expect, it } from "vitest";
import { bytesOf } from "../../e2e/fixtures/gateway/client.ts";
import { headless, lease, replayed } from "../../e2e/fixtures/gateway/test-session.ts";
import type { ProcessId } from "../bus/command.ts";
import { CODES } from "../systems/etcd/core/api/errors.ts";
import * as m from "../systems/etcd/core/api/messages.ts";
import { create } from "../systems/etcd/core/api/proto.ts";
import { maskedRun } from "../node/report.ts";

type Test = Awaited<ReturnType<typeof headless>>;

const log = ({ notices }: Test): string[] =>
  notices.flatMap((one) => {
    if ("fault" in one) return [`${one.type} ${one.targets.join()}`];
    return "lock" in one ? [`${one.client} ${one.type}`] : [];
  });
/** The recorded commands other than the clients' own input. */
const faultCommands = ({ run }: Test): string[] =>
  run.commands.flatMap(({ command }) => {
    if (command.type !== "outside") return [command.type];
    return ["delay", "deliver", "drop-reply"].includes(command.input.do) ? [command.input.do] : [];
  });
const repliesTo = ({ received }: Test, call: number) => received.filter((one) => "call" in one && one.call === call);
const statusOf = ({ run }: Test, id: string) => run.state.processes.get(id as ProcessId)?.status;
const openAs = (test: Test, name: string, connection: number, slot: number): Promise<void> =>
  test.sendInput({ do: "open", connection, to: "n1" as ProcessId, name, instance: connection }, slot);

/** Checkpoints are frequent, so that seeking back restores one from the middle of the fault. */
function expectToReplay({ run: { record } }: Test): void {
  const run = replayed(record, 20);
  expect(run.hash).toBe(record.hash);
  for (const [commands, { n, at }] of [...record.commands.entries()].slice(-3)) {
    run.returnTo({ n, at, commands });
    run.replay(record.n, record.at);
    expect(run.hash).toBe(record.hash);
  }
}

describe("a call trigger", () => {
  it("counts only the calls that match, and fires once", async () => {
    const test = await headless("when A calls Put on /a/* for the 2nd time, crash n3");
    await test.ask(1, "KV/Put", { key: "/a/1" });
    await test.ask(2, "KV/Put", { key: "/a/1" });
    await test.ask(1, "KV/Put", { key: "/b/1" });
    await test.ask(1, "KV/Range", { key: "/a/1" });
    await test.send(1, "KV/Put", "\xff\xff");
    expect(log(test)).toEqual([]);
    for (const key of ["/a/2", "/a/3"]) await test.ask(1, "KV/Put", { key });
    expect(log(test)).toEqual(["injected n3"]);
  });

  it("fires before the request reaches a member", async () => {
    const test = await headless("when a client calls Put, isolate the caller for 1s");
    await test.ask(2, "KV/Put", { key: "k", value: "v" });
    expect([test.run.state.value("k"), test.faulted]).toEqual([undefined, ["p2"]]);
    await test.pass(1_100);
    expect(test.run.state.value("k")).toBe("v");
  });

  it("with whenever, fires at each message of a stream, but not when a watch is cancelled", async () => {
    const test = await headless("whenever a client calls Watch, compact");
    const watch = { createRequest: create(m.WatchCreateRequest, { key: "k" }) };
    await test.ask(1, "Watch/Watch", watch);
    for (const request of [{ cancelRequest: create(m.WatchCancelRequest, {}) }, watch])
      await test.sendInput({ do: "send", connection: 1, call: 1, bytes: bytesOf("Watch/Watch", request) });
    expect(faultCommands(test)).toEqual(["compact", "compact"]);
  });

  it("keeps its caller for later lines, unless another process has taken the slot", async () => {
    const test = await headless("whenever a client calls Put, compact\n500ms later, kill the caller");
    for (const n of [1, 2]) await test.ask(n, "KV/Put", { key: "k" });
    await test.sendInput({ do: "close", connection: 2 });
    await openAs(test, "D", 4, 2);
    await test.pass(1_000);
    expect([statusOf(test, "p1"), statusOf(test, "p2")]).toEqual(["down", "running"]);
  });
});

describe("delay the request", () => {
  it("lets the client's other calls overtake it", async () => {
    const test = await headless("when A calls Put on k, delay the request by 1s");
    await test.ask(1, "KV/Put", { key: "k", value: "late" });
    expect(await test.ask(1, "KV/Put", { key: "k", value: "early" })).not.toBe("");
    expect([test.run.state.value("k"), repliesTo(test, 1)]).toEqual(["early", []]);
    await test.pass(1_000);
    expect([test.run.state.value("k"), repliesTo(test, 1).length]).toEqual(["late", 2]);
    expect([log(test), faultCommands(test)]).toEqual([
      ["injected A", "ended A"],
      ["delay", "deliver"],
    ]);
    expectToReplay(test);
  });

  it("still delivers a request that the client has given up", async () => {
    const test = await headless("when A calls Put, delay the request by 1s");
    await test.ask(1, "KV/Put", { key: "k", value: "late" });
    await test.sendInput({ do: "cancel", connection: 1, call: 1 });
    await test.pass(1_000);
    expect([test.run.state.value("k"), repliesTo(test, 1)]).toEqual(["late", []]);
  });

  it("delays each message of a stream by the same time", async () => {
    const test = await headless("whenever A calls LeaseKeepAlive, delay the request by 1s");
    await test.ask(1, "Lease/LeaseKeepAlive", { id: lease(1) });
    await test.pass(500);
    await test.sendInput({
      do: "send",
      connection: 1,
      call: 1,
      bytes: bytesOf("Lease/LeaseKeepAlive", { id: lease(1) }),
    });
    await test.pass(600);
    expect(repliesTo(test, 1)).toHaveLength(1);
    await test.pass(500);
    expect(repliesTo(test, 1)).toHaveLength(2);
  });
});

describe("drop the reply", () => {
  const UNAVAILABLE = [{ is: "end", error: { code: CODES.Unavailable } }];

  it("fails a call that has taken effect, and no other", async () => {
    const test = await headless("when A calls Put, drop the reply");
    await test.ask(1, "KV/Put", { key: "k", value: "v" });
    expect(repliesTo(test, 1)).toMatchObject(UNAVAILABLE);
    expect([test.run.state.value("k"), faultCommands(test)]).toEqual(["v", ["drop-reply"]]);
    expect(await test.ask(1, "KV/Put", { key: "k" })).not.toBe("");
    expectToReplay(test);
  });

  it("ends a stream", async () => {
    const test = await headless("when A calls Watch, drop the reply");
    await test.ask(1, "Watch/Watch", { createRequest: create(m.WatchCreateRequest, { key: "k" }) });
    await test.ask(2, "KV/Put", { key: "k" });
    expect(repliesTo(test, 1)).toMatchObject(UNAVAILABLE);
  });
});

describe("pause and kill", () => {
  it("a paused caller's request takes effect, and it reads the reply after losing the lock", async () => {
    const test = await headless("when A calls Txn, pause the caller for 4s");
    await test.tryLock(1, "/lock", 2);
    expect([test.run.state.value("/lock"), repliesTo(test, 2), test.faulted]).toEqual(["", [], ["p1"]]);
    await test.pass(4_000);
    expect([repliesTo(test, 2).length, test.faulted]).toEqual([2, []]);
    await test.ask(1, "KV/Put", { key: "/data" });
    expect(log(test)).toEqual(["injected A", "A expired", "ended A", "A stale-write"]);
    expect(faultCommands(test)).toEqual(["pause", "resume"]);
    expectToReplay(test);
  });

  it("resume finds the holder that has lost its lock meanwhile", async () => {
    const test = await headless(
      "when a client holds the lock, pause the holder\nwhen a client has lost the lock, resume the holder",
    );
    await test.lock(1, 2);
    await test.pass(3_000);
    expect([log(test), statusOf(test, "p1")]).toEqual([
      ["A acquired", "injected A", "A expired", "injected A"],
      "running",
    ]);
  });

  it("a killed client loses its connections, and a new process can use its slot", async () => {
    const test = await headless("whenever a client calls Put on k, kill the caller");
    await test.ask(1, "KV/Put", { key: "k", value: "sent" });
    expect(test.received).toContainEqual({ is: "closed", connection: 1 });
    expect([test.run.state.value("k"), repliesTo(test, 1)]).toEqual(["sent", []]);
    await openAs(test, "D", 4, 1);
    const put = { method: "KV/Put", token: null, hasLeader: false, bytes: bytesOf("KV/Put", { key: "k" }) };
    await test.sendInput({ do: "call", connection: 4, call: 1, ...put }, 1);
    expect([log(test), faultCommands(test)]).toEqual([
      ["injected A", "injected D"],
      ["crash", "restart", "crash"],
    ]);
    expectToReplay(test);
  });
});

describe("with a holder and two waiters", () => {
  async function queue(faults: string): Promise<Test> {
    const test = await headless(faults);
    await test.open(3);
    for (const n of [1, 2, 3]) await test.lock(n, 60);
    await test.pass(1_000);
    return test;
  }

  it.each([
    ["isolate a waiter", ["injected B"]],
    ["delay the waiters by 1s", ["injected B,C"]],
    ["pause the waiters", ["injected B,C"]],
    ["expire the lease of a waiter", ["injected B", "B expired"]],
    ["expire the lease of client C", ["injected C", "C expired"]],
    ["expire the lease of the holder", ["injected A", "A expired", "B acquired"]],
  ])("%s", async (fault, events) => {
    const test = await queue(`at 1s, ${fault}`);
    expect(log(test)).toEqual(["A acquired", ...events]);
    expectToReplay(test);
  });

  it("a masked run expires the same lease", async () => {
    const { record } = (await queue("at 1s, expire the lease of the holder")).run;
    expect(maskedRun(record).hash).toBe(record.hash);
  });
});

it("expiring the holder's lease spares the other leases of its process, and a client without a lease waits", async () => {
  const test = await headless("at 1s, expire the lease of the holder\nexpire the lease of client B");
  await test.ask(1, "Lease/LeaseGrant", { id: lease(9), ttl: 60 });
  await test.ask(1, "KV/Put", { key: "other", lease: lease(9) });
  await test.tryLock(1, "/lock");
  await test.pass(1_000);
  expect([test.run.state.value("/lock"), test.run.state.value("other")]).toEqual([undefined, ""]);
  expect(test.run.injector.untriggered.map(({ label }) => label)).toEqual(["expire the lease of client B"]);
});

it("compact discards the revisions before the current one", async () => {
  const test = await headless("when key k is 2, compact");
  for (const value of ["1", "2"]) await test.ask(1, "KV/Put", { key: "k", value });
  expect(await test.ask(1, "KV/Range", { key: "k", revision: 3 })).not.toBe("");
  await test.ask(1, "KV/Range", { key: "k", revision: 2 });
  expect(repliesTo(test, 4)).toMatchObject([{ error: { message: expect.stringContaining("has been compacted") } }]);
  expectToReplay(test);
});

it.each([
  ["n1 from n2 one way", ["n1>n2"]],
  ["n1 from the other members one way", ["n1>n2", "n1>n3"]],
  ["the other members from n1 one way", ["n2>n1", "n3>n1"]],
  ["n1 from client A one way", ["n1>p1"]],
])("partition %s", async (sides, links) => {
  const test = await headless(`partition ${sides} for 1s`);
  const cut = () => [...test.run.links()].flatMap((link) => (link.cut ? [`${link.from}>${link.to}`] : [])).sort();
  expect(cut()).toEqual(links);
  await test.pass(1_000);
  expect(cut()).toEqual([]);
});

describe("a graceful stop", () => {
  it("of the leader needs no election timeout", async () => {
    const test = await headless("at 1s, stop the leader gracefully for 1s");
    const before = test.run.state.leader ?? "";
    await test.pass(1_200);
    expect([statusOf(test, before), test.run.state.leader === null]).toEqual(["down", false]);
    await test.pass(1_100);
    expect(log(test)).toEqual([`injected ${before}`, `ended ${before}`]);
    expect(faultCommands(test)).toEqual(["stop", "restart"]);
    expectToReplay(test);
  });

  it("of a follower leaves the leader alone", async () => {
    const test = await headless("at 1s, stop a follower gracefully");
    const before = test.run.state.leader;
    await test.pass(1_100);
    expect([faultCommands(test), test.run.state.leader]).toEqual([["stop"], before]);
  });

  it("is not injected again while the member is stopping", async () => {
    const test = await headless("at 1s, stop n1 gracefully for 1s\nat 2s, stop n1 gracefully for 1s");
    await test.pass(3_000);
    expect(faultCommands(test)).toEqual(["stop"]);
  });

  it("goes ahead when the transfer times out", async () => {
    const test = await headless("at 1s, stop the leader gracefully\nat 1s, pause the followers");
    const before = test.run.state.leader ?? "";
    await test.pass(7_000);
    expect(statusOf(test, before)).toBe("running");
    await test.pass(1_200);
    expect(statusOf(test, before)).toBe("down");
  });
});
