import { narrate } from "../story/narrator/narrate.ts";
import { accountIn } from "../systems/all/account.ts";
import { describeExpiry } from "../node/log.ts";
import { describe, expect, it } from "vitest";
import { bytesOf } from "../../e2e/fixtures/gateway/client.ts";
import { headless, lease, replayed } from "../../e2e/fixtures/gateway/test-session.ts";
import type { ProcessId } from "../bus/command.ts";
import * as m from "../systems/etcd/core/api/messages.ts";
import { create } from "../systems/etcd/core/api/proto.ts";

type Test = Awaited<ReturnType<typeof headless>>;

const events = ({ notices }: Test): string[] =>
  notices.flatMap((one) =>
    "lock" in one ? [[one.client, one.type, one.lock, one.by, one.key].filter(Boolean).join(" ")] : [],
  );
const claims = ({ run }: Test): string[] =>
  run.clients.claims().map(({ client, state, lock }) => `${client} ${state} ${lock}`);
const watch = (test: Test, n: number, key: string) =>
  test.ask(n, "Watch/Watch", { createRequest: create(m.WatchCreateRequest, { key }) });

it("without a recognised lock, the report and the page say whose lease expired, with which keys, and who wrote next", async () => {
  const test = await headless();
  await test.ask(1, "Lease/LeaseGrant", { id: lease(1), ttl: 3 });
  await test.ask(1, "KV/Put", { key: "worker", lease: lease(1) });
  await test.pass(4_000);
  for (const key of ["counter", "other"]) await test.ask(2, "KV/Put", { key });
  const sentences = [
    "A’s lease expired. etcd deleted worker in revision 3.",
    "B wrote counter. It was the first write to that key after A’s lease expired.",
  ];
  expect(test.notices.map((notice) => describeExpiry(notice as never))).toEqual(sentences);
  const { account } = accountIn(replayed(test.run.record).keyframe());
  const narrated = account.events.map((event) => narrate(event, account));
  expect(narrated.map((one) => `${one?.title[0]} ${one?.text?.[0]}`)).toEqual(expect.arrayContaining(sentences));
});

it("reports a candidate that waited and won, although its response has an old revision", async () => {
  const test = await headless();
  for (const n of [1, 2]) {
    await test.ask(n, "Lease/LeaseGrant", { id: lease(n), ttl: 60 });
    await test.ask(n, "Election/Campaign", { name: "job", lease: lease(n), value: "v" });
  }
  await test.ask(1, "Lease/LeaseRevoke", { id: lease(1) });
  await test.pass(1_000);
  expect(events(test)).toEqual(["A acquired job", "A released job", "B acquired job"]);
});

describe("how a lock ends", () => {
  const ENDINGS: Record<string, readonly [(test: Test) => Promise<unknown>, string, note: string]> = {
    "its holder unlocks it": [(t) => t.ask(1, "Lock/Unlock", { key: "job/1" }), "A released job", "released"],
    "its holder deletes its prefix": [
      (t) => t.ask(1, "KV/DeleteRange", { key: "job/", rangeEnd: "job0" }),
      "A released job",
      "released",
    ],
    "its holder revokes the lease": [
      (t) => t.ask(1, "Lease/LeaseRevoke", { id: lease(1) }),
      "A released job",
      "released",
    ],
    "the lease expires": [(t) => t.pass(4_000), "A expired job", "expired"],
    "another client revokes the lease": [
      (t) => t.ask(2, "Lease/LeaseRevoke", { id: lease(1) }),
      "A revoked job B",
      "revoked",
    ],
    "another client deletes the key": [
      (t) => t.ask(2, "KV/DeleteRange", { key: "job/1" }),
      "A deleted job B",
      "deleted",
    ],
    "another client unlocks it": [(t) => t.ask(2, "Lock/Unlock", { key: "job/1" }), "A deleted job B", "deleted"],
    "a put removes the lease": [(t) => t.ask(2, "KV/Put", { key: "job/1" }), "A stuck job B", "stuck"],
    "it expires after a delete in a branch that was not taken": [
      async (t) => {
        const failure = [create(m.RequestOp, { requestDeleteRange: create(m.DeleteRangeRequest, { key: "job/1" }) })];
        await t.ask(1, "KV/Txn", { failure });
        await t.pass(4_000);
      },
      "A expired job",
      "expired",
    ],
    "it expires after the holder's only endpoint crashed": [
      (t) => (t.run.command({ type: "crash", process: "n1" as ProcessId }), t.pass(8_000)),
      "A expired job",
      "expired",
    ],
  };

  it.each(Object.entries(ENDINGS))("%s, in the report and on the page", async (_, [end, event, note]) => {
    const test = await headless();
    await test.lock(1, 3);
    await end(test);
    expect(events(test)).toEqual(["A acquired job", event]);
    const scenes = replayed(test.run.record)
      .keyframe()
      .scenes?.filter(({ what }) => what.startsWith("outside-"));
    expect(scenes?.slice(2).map(({ what }) => what)).toEqual(["outside-acquired", `outside-${note}`]);
  });

  it("a stuck lock stays held, and blocks the next client", async () => {
    const test = await headless();
    await test.lock(1, 3);
    await test.ask(1, "KV/Put", { key: "job/1" });
    await test.lock(2, 60);
    await test.pass(5_000);
    expect(claims(test)).toEqual(["p1 holds job", "p2 waits job"]);
    expect(test.run.clients.stuck).toEqual([{ client: "A", lock: "job" }]);
  });

  it("a put with another client's lease takes the lock over", async () => {
    const test = await headless();
    await test.tryLock(1, "l");
    await test.ask(2, "Lease/LeaseGrant", { id: lease(2), ttl: 60 });
    await test.ask(2, "KV/Put", { key: "l", lease: lease(2) });
    expect(events(test)).toEqual(["A acquired l", "A overwritten l B", "B acquired l"]);
  });

  it("a waiter that gives up has lost nothing", async () => {
    const test = await headless();
    await test.lock(1, 60);
    await test.lock(2, 60);
    await test.sendInput({ do: "cancel", connection: 2, call: test.calls });
    expect([events(test), claims(test)]).toEqual([["A acquired job"], ["p1 holds job"]]);
  });

  it("one expiry that ends two locks puts both on the page", async () => {
    const test = await headless();
    for (const key of ["a", "b"]) await test.tryLock(1, key, 2);
    await test.pass(3_000);
    const { scenes = [] } = replayed(test.run.record).keyframe();
    expect(scenes.flatMap(({ what, figures }) => (what === "outside-expired" ? [figures["lock"]] : []))).toEqual([
      "a",
      "b",
    ]);
  });
});

describe("after a loss", () => {
  it("writes are reported until the client unlocks, and an unchecked unlock names the client that lost the lock", async () => {
    const test = await headless();
    await test.tryLock(1, "l", 2);
    await test.ask(1, "KV/Put", { key: "in time" });
    await test.pass(3_000);
    await test.tryLock(2, "l");
    expect(claims(test)).toEqual(["p2 holds l", "p1 lost l"]);
    await test.ask(1, "KV/Put", { key: "late" });
    await test.putIf(1, { key: "l", target: "LEASE", lease: lease(1) }, { key: "fenced" });
    await test.ask(1, "KV/DeleteRange", { key: "l" });
    await test.ask(1, "KV/Put", { key: "unrelated" });
    expect(events(test).slice(1)).toEqual([
      "A expired l",
      "B acquired l",
      "A stale-write l late",
      "B deleted l A",
      "A stale-write l l",
    ]);
    const page = replayed(test.run.record, 200);
    const { parts, scenes } = page.keyframe();
    page.seek(page.position.at);
    expect(page.keyframe()).toMatchObject({ parts, scenes });
  });

  it("an unchecked unlock is one mark on the page", async () => {
    const test = await headless();
    await test.tryLock(1, "l", 2);
    await test.pass(3_000);
    await test.tryLock(2, "l");
    await test.ask(1, "KV/DeleteRange", { key: "l" });
    const last = replayed(test.run.record)
      .keyframe()
      .notes?.findLast(({ landmark }) => landmark);
    expect(last).toMatchObject({ what: "outside-deleted", figures: { name: "B", by: "A" } });
  });

  it("a later process in the same slot is another client", async () => {
    const test = await headless();
    await test.tryLock(1, "l", 2);
    await test.sendInput({ do: "close", connection: 1 });
    await test.pass(3_000);
    expect(claims(test)).toEqual([]);
    await test.sendInput({ do: "open", connection: 3, to: "n1" as ProcessId, name: "A", instance: 3 }, 1);
    const bytes = bytesOf("KV/Put", { key: "k" });
    await test.sendInput(
      { do: "call", connection: 3, call: 99, method: "KV/Put", token: null, hasLeader: false, bytes },
      1,
    );
    expect([test.run.state.value("k"), events(test)]).toEqual(["", ["A acquired l", "A expired l"]]);
  });
});

describe("what counts as a lock", () => {
  it("a leased key that is put if absent, or read in order of revision", async () => {
    const test = await headless();
    await test.ask(1, "Lease/LeaseGrant", { id: lease(1), ttl: 60 });
    for (const key of ["/services/a", "/line/a", "/line/b"]) await test.ask(1, "KV/Put", { key, lease: lease(1) });
    expect(claims(test)).toEqual([]);
    await test.tryLock(1, "one");
    await test.ask(1, "KV/Range", { key: "/line", rangeEnd: "/linf", sortTarget: "MOD" });
    expect(claims(test)).toEqual(["p1 holds one", "p1 holds /line", "p1 waits /line"]);
  });

  it.each([
    ["its lease", (n: number) => `e/${n}`, ["A acquired e"]],
    ["anything", (n: number) => `e/x${n}`, ["A acquired e/x1", "B acquired e/x2"]],
  ])("an election has one holder when each key is named after %s", async (_, keyOf, acquired) => {
    const test = await headless();
    for (const n of [1, 2]) await test.tryLock(n, keyOf(n));
    for (const n of [2, 1]) await test.ask(n, "KV/Range", { key: "e/\0", rangeEnd: "e0", sortTarget: "CREATE" });
    expect([claims(test), events(test)]).toEqual([["p1 holds e", "p2 waits e"], acquired]);
  });

  it("a client waits after a refused attempt while it watches the key", async () => {
    const test = await headless("when a client waits for the lock, delay n3 by 1ms");
    await test.tryLock(1, "l");
    await watch(test, 1, "l");
    await test.tryLock(2, "l");
    expect(test.run.injector.events).toEqual([]);
    await watch(test, 2, "l");
    expect([claims(test), test.run.injector.events.length]).toEqual([["p1 holds l", "p2 waits l"], 1]);
    await test.ask(1, "KV/DeleteRange", { key: "l" });
    await test.tryLock(2, "l");
    expect(claims(test)).toEqual(["p2 holds l"]);
  });
});
