import { describe, expect, it } from "vitest";
import { type EntryView, type ProcessId, SECOND } from "../../../../engine/index.ts";
import {
  byId,
  entryView,
  etcdMirror,
  keyView,
  labClientView,
  labView,
  leaseView,
} from "../../../playback/store/testing.ts";
import type { LogRow } from "../../stage/log/model.ts";
import { type ClientModel, withCards } from "./client-model.ts";
import { entryText, keyName, type Naming } from "../systems/etcd/entry-text.ts";
import { type KeyFacts, keyModels, storeFacts } from "../systems/etcd/keys.ts";
import { ETCD_PROGRAMS } from "../systems/etcd/programs.ts";
import { type KeyModel, type LeaseModel, leaseText, levelOf } from "./key-model.ts";
import { copiesOf, stageLabels } from "../systems/raft/log-model.ts";
import { doingOf, doingText, localStepsOf } from "./next-request.ts";

const [A, B] = ["A", "B"] as [ProcessId, ProcessId];
const NAMING: Naming = { lang: "en", nameOf: (id) => id, lock: "job", keys: ["/a/x", "/b/x", "y"] };

describe("the log", () => {
  const counts = (put: number, deleted: number) => ({ counts: { put, deleted } });
  const shared = { keys: ["job"], client: A };

  it.each<[Partial<EntryView>, string | undefined]>([
    [{ action: "other" }, undefined],
    [{ action: "grant", owner: A }, "grant A’s lease"],
    [{ action: "revoke" }, "revoke a lease"],
    [{}, "put a key"],
    [{ keys: ["y"], client: A, ...counts(1, 0) }, "put y"],
    [{ action: "delete", keys: ["y"], ...counts(0, 2) }, "delete 2 keys"],
    [{ action: "delete", keys: ["y"], ...counts(0, 0) }, "no change: y"],
    [{ keys: ["y"], isTxn: true }, "txn on y"],
    [{ keys: ["job/1", "job/2"], owner: A, lease: "1", ...counts(1, 1) }, "txn: put A’s key, delete 2"],
    [{ keys: ["job"] }, "put job"],
    [shared, "A puts job"],
    [{ ...shared, isTxn: true }, "A tries job"],
    [{ ...shared, isTxn: true, ...counts(0, 0) }, "A fails on job"],
    [{ ...shared, action: "delete", isTxn: true, ...counts(0, 1) }, "A deletes job"],
    [{ ...shared, action: "delete", ...counts(0, 0) }, "no change: job"],
  ])("words the entry %j", (entry, words) => expect(entryText(entryView(1, entry), NAMING)?.join(" ")).toBe(words));

  it.each([
    ["job/7", "01", "A’s key"],
    ["/other/1f", "001f", "A’s key"],
    ["job/7", null, "7"],
    ["/other/z", "01", "z"],
    ["/a/x", null, "a/x"],
    ["x", null, "x"],
    ["/dir/", null, "dir/"],
    ["/dir/*", null, "dir/*"],
    ["[/a, /b)", null, "[/a, /b)"],
  ])("calls the key %s with lease %s %s", (key, lease, name) =>
    expect(keyName({ owner: A, lease, keys: [key] }, NAMING)).toBe(name),
  );

  const row = (id: string, firstIndex: number, terms: number[], role = "follower") =>
    ({ id, role, firstIndex, entries: terms.map((term) => ({ term, label: "own label" })) }) as unknown as LogRow;
  const ROWS = [row("n1", 1, [1, 1, 1, 1, 1]), row("n2", 2, [1, 2], "down"), row("n3", 4, [1])];

  it.each<[number, EntryView["stage"], number, number]>([
    [2, "stored", 2, 2],
    [2, "stored", 1, 0],
    [3, "stored", 9, 1],
    [3, "applied", 9, 2],
  ])("entry %i, %s, with disks up to %i, has %i copies", (index, stage, durable, copies) => {
    expect(copiesOf(entryView(index, { stage }), ROWS, () => durable)).toBe(copies);
  });

  it.each<[Partial<EntryView>, string]>([
    [{ stage: "applied" }, "no watcher"],
    [{ stage: "applied", isWatched: true }, "watchers told"],
    [{ stage: "stored" }, "watchers told"],
  ])("the last stage of %j is %s", (entry, told) => {
    expect(stageLabels(entryView(1, entry), 2, 3, "en")).toMatchObject({ stored: "stored on 2 of 3", told });
  });
});

describe("the keys' cards", () => {
  const place = (client: ProcessId | null, order: number, watches: string | null = null) => ({
    client,
    order,
    watches,
    expiresAt: 7,
    span: 9,
  });
  function cards(keys: ReturnType<typeof keyView>[], given: Partial<KeyFacts>, lease = leaseView("a", A)) {
    const entries = byId(entryView(8, { revision: 2 }), entryView(9, { revision: 5 }));
    const { etcd } = etcdMirror({ keys: byId(...keys), leases: byId(lease), entries });
    return keyModels({ ...storeFacts(etcd!), queue: null, isBehind: false, hasLeader: true, ...given }, NAMING);
  }
  const QUEUE = [
    keyView("job/b", { revision: 3 }),
    keyView("job/gone", { revision: 1 }, { type: "delete", revision: 4 }),
    keyView("job/a", { revision: 2, lease: "a" }, { revision: 5, lease: "a", value: "v" }),
    keyView("other/job", { revision: 6 }),
    keyView("/registry/other", { revision: 7 }),
  ];
  const OBJECT = [keyView("/registry/leases/job", {})];

  it.each<[string, ReturnType<typeof keyView>[], Partial<KeyFacts>, Partial<KeyModel>[]]>([
    [
      "a queue, without deleted and foreign keys",
      QUEUE,
      { queue: [place(A, 2), place(B, 3, "job/a")] },
      [
        { name: "A’s key", rank: "holder", holds: true, value: null, watches: null, order: 2, entry: 8 },
        { owner: B, rank: "2nd", holds: false, watches: "job/a", entry: undefined, lease: null },
      ],
    ],
    [
      "a member that still has the former holder",
      QUEUE,
      { queue: [place(B, 3)], isBehind: true },
      [
        { rank: "1st", holds: false },
        { rank: "2nd", holds: false },
      ],
    ],
    [
      "a member that is behind, but has the holder first",
      QUEUE,
      { queue: [place(A, 2)], isBehind: true },
      [{ rank: "holder" }, { rank: "2nd" }],
    ],
    ["an empty queue", QUEUE, { queue: [] }, [{ holds: false }, { holds: false, owner: null }]],
    ["plain values", QUEUE.slice(2, 4), {}, [{ rank: "", value: "v", order: 5, entry: 9 }, { id: "other/job" }]],
    ["a single key", [keyView("job", {})], { queue: [place(A, 2)] }, [{ rank: "held by A", lease: null }]],
    ["a key of no client", [keyView("job", {})], { queue: [place(null, 2)] }, [{ rank: "", holds: true }]],
    [
      "a Kubernetes Lease",
      OBJECT,
      { queue: [place(A, 0)] },
      [{ rank: "held by A", lease: { id: null, countdown: place(A, 0), status: "elsewhere" } }],
    ],
    ["an outdated Kubernetes Lease", OBJECT, { queue: [place(A, 0)], isBehind: true }, [{ rank: "", lease: null }]],
  ])("show %s", (_, keys, facts, expected) => expect(cards(keys, facts)).toMatchObject(expected));

  it.each<[Parameters<typeof leaseView>[2], boolean, string, number | null]>([
    [{ expiresAt: 6 * SECOND }, true, "5.0 s left", 0.5],
    [{ expiresAt: 0 }, true, "0.0 s left", 0],
    [{ expiresAt: 0, state: "expiring" }, true, "expired, being revoked", null],
    [{}, true, "timed by the leader", null],
    [{ id: "unknown" }, false, "no leader to time it", null],
  ])("word the lease %j", (lease, hasLeader, ...expected) => {
    const [card] = cards([keyView("k", { lease: "a" })], { hasLeader }, leaseView("a", A, lease));
    expect(leaseText(card!.lease, SECOND, "en", false)).toEqual(expected);
  });

  it("are empty once their lease has expired, and full while nobody counts it down", () => {
    const statuses = ["revoking", "uncounted", "elsewhere"] as const;
    expect(statuses.map((status) => levelOf({ id: "a", countdown: null, status }, 0))).toEqual([0, 1, 1]);
  });

  it("have short words for leases", () => {
    const leases: (LeaseModel | null)[] = [null, { id: "a", countdown: null, status: "uncounted" }];
    expect(leases.map((lease) => leaseText(lease, 0, "en", true))).toEqual([
      ["none", null],
      ["not timed", null],
    ]);
  });
});

describe("the clients' cards", () => {
  it.each([
    [4, undefined, "ABCD"],
    [3, undefined, "AC"],
    [3, "D", "CD"],
    [2, "D", "D"],
  ])("in %i places, following %s, go to %s", (room, followed, ids) => {
    const clients = ["A", "B", "C", "D"].map(
      (id) => ({ id, card: { isTrue: id === "C" ? false : undefined } }) as ClientModel,
    );
    const marked = followed === undefined ? undefined : new Set([followed]);
    expect(
      withCards(clients, room, marked)
        .map(({ id }) => id)
        .join(""),
    ).toBe(ids);
  });

  const at = (step: string | null, given: object = {}, waits: string | null = "held") =>
    labClientView("c1", {
      program: "etcd-fair-mended",
      threads: [
        { name: "heartbeat", step: "pause", waits: "time" },
        { name: "main", step, waits },
      ] as never,
      ...given,
    });

  it.each<[ReturnType<typeof at>, object, string]>([
    [at("put", {}, "answer"), {}, "now: put my key"],
    [at("put", { liveness: "paused" }, "answer"), {}, "next: put my key"],
    [at("put", { liveness: "crashed" }), {}, ""],
    [at("put", { state: "failed" }), {}, "finished"],
    [at(null), {}, "finished"],
    [at(null, {}, null), { isEndless: true }, "next: get a lease"],
    [at("", { threads: [] }), { goal: "lead" }, "next: start"],
    [at("", { threads: [], program: "kube-lease" }), {}, "next: start"],
    [at("unheard-of"), {}, "next: unheard-of"],
    [at("work", { usesCounter: true }), {}, "next: read the counter"],
    [at("check", { usesCounter: true }), {}, "next: write the counter"],
    [at("write", { usesCounter: true }), {}, "next: write the counter"],
  ])("say what a client does (%#)", (client, lab, text) =>
    expect(doingText(doingOf(client, labView(lab), ETCD_PROGRAMS, "en"), "en")).toBe(text),
  );

  it.each([
    ["etcd-fair-mended", "begin grant session", "get a lease"],
    ["etcd-fair-mended", "put txn campaign", "put my key"],
    ["etcd-fair-mended", "read read-before unwatch", "check who is first"],
    ["etcd-fair-mended", "read-own read-token", "read my key"],
    ["etcd-fair-mended", "watch await", "wait for a change"],
    ["etcd-fair-mended", "compute work serve think lead unwatch-first", "do the work"],
    ["etcd-fair-mended", "counter-read", "read the counter"],
    ["etcd-fair-mended", "check write", "write the result"],
    ["etcd-fair-mended", "stop-heartbeat give-back unlock resign", "unlock"],
    ["etcd-fair-mended", "revoke close leave", "revoke my lease"],
    ["etcd-fair-mended", "lost unwatch-lost expired give-up", "give up"],
    ["etcd-fair-published", "unwatch", "do the work"],
    ["etcd-mutex-3.5", "lock", "call Lock"],
    ["etcd-txn-mended", "txn unwatch", "put the key if it is free"],
    ["etcd-txn-mended", "pause", "wait a while"],
    ["etcd-election-observer", "unwatch", "wait for a change"],
    ["etcd-uses-follower", "read unwatch", "read the value"],
    ["etcd-uses-publisher", "put", "put a new value"],
    ["optimistic-mended", "read", "read the value"],
    ["optimistic-mended", "compare-and-put", "write if unchanged"],
    ["kube-lease-published", "try get release-get", "read the Lease"],
    ["kube-lease-published", "judge create update renew release", "write the Lease"],
    ["kube-lease-published", "cancel stopped", "exit"],
  ])("word %s at %s", (program, steps, phrase) => {
    for (const step of steps.split(" ")) {
      expect(doingText(doingOf(at(step, { program }), labView(), ETCD_PROGRAMS, "en"), "en")).toBe(`next: ${phrase}`);
      expect(doingText(doingOf(at(step, { program }), labView(), ETCD_PROGRAMS, "zh-CN"), "zh-CN")).toMatch(
        /^下一步：\p{sc=Han}/u,
      );
    }
  });

  it("step over the work only where it decides on another increment", () => {
    const steps = localStepsOf(
      labView({ clients: [labClientView("c1"), labClientView("c2", { usesCounter: true })] }),
      ETCD_PROGRAMS,
    );
    expect(Object.values(steps).map((some) => some.filter((step) => ["begin", "put", "work"].includes(step)))).toEqual([
      ["begin"],
      ["begin", "work"],
    ]);
  });
});
