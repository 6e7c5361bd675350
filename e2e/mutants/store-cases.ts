/**
 * Test cases that catch the mutants in `store-catalogue.ts`. They call `EtcdState`, `Watchable` and `Lessor` directly,
 * without the simulator. Expected results are explicit, never derived from the store.
 */
import { crc32c } from "../../engine/base/bytes.ts";
import { SECOND } from "../../engine/base/units.ts";
import type { NodeId } from "../../engine/raft/types.ts";
import { toArray } from "../../engine/systems/etcd/core/api/bytes.ts";
import { checkTxn } from "../../engine/systems/etcd/core/api/check.ts";
import type { MemberId } from "../../engine/systems/etcd/core/api/ids.ts";
import {
  AuthRoleGrantPermissionRequest,
  InternalRaftRequest,
  KeyValue,
  Member,
  Permission,
  WatchCreateRequest,
  type WatchResponse,
} from "../../engine/systems/etcd/core/api/messages.ts";
import { create, encode } from "../../engine/systems/etcd/core/api/proto.ts";
import { type ClusterMember, Membership } from "../../engine/systems/etcd/core/cluster/membership.ts";
import { Lessor } from "../../engine/systems/etcd/core/lease/lessor.ts";
import {
  compareOf,
  EtcdStateFixture,
  lease,
  op,
  putOf,
  rangeOf,
  RULES,
  textOf,
  txnOf,
} from "../../engine/systems/etcd/core/testing.ts";
import { Watchable, type WatchDelivery } from "../../engine/systems/etcd/core/watch/watchable.ts";
import { type CaseFailure, firstMismatch } from "./failure.ts";

/** A store with one watch stream. */
class WatchFixture extends EtcdStateFixture {
  readonly watchable = new Watchable(this.state.mvcc, RULES);
  readonly #deliveries: WatchDelivery[] = [];

  constructor() {
    super();
    this.watchable.openStream("s");
  }

  override apply(request: Parameters<EtcdStateFixture["apply"]>[0]): ReturnType<EtcdStateFixture["apply"]> {
    const outcome = super.apply(request);
    this.#deliveries.push(...this.watchable.notify(outcome.changes));
    return outcome;
  }

  watch(key: string, given: Partial<WatchCreateRequest> = {}): WatchResponse {
    return this.watchable.create("s", create(WatchCreateRequest, { key, ...given }));
  }

  sync(): void {
    this.#deliveries.push(...this.watchable.sync());
  }

  /** The responses since the last call, as `id@revision:+key@revision,-key@revision`. */
  takeResponses(): readonly string[] {
    return this.#deliveries.splice(0).map(({ response: { watchId, header, events, canceled } }) => {
      const shown = events.map(({ type, kv }) => `${type === "PUT" ? "+" : "-"}${kv?.key}@${kv?.modRevision}`);
      return `${watchId}@${header?.revision}:${canceled ? "canceled" : shown.join(",")}`;
    });
  }
}

const ALL = { rangeEnd: "\0" };

/** Formats each row as `key=value createRevision modRevision version`. */
const rows = (kvs: readonly KeyValue[]): readonly string[] =>
  kvs.map(
    ({ key, value, createRevision, modRevision, version }) =>
      `${key}=${value} ${createRevision} ${modRevision} ${version}`,
  );

/** Computes HashKV independently of the store. */
function hashOf(
  changes: readonly (readonly [main: number, sub: number, kv: Partial<KeyValue>, dead?: boolean])[],
): number {
  const bytes = [0x6b, 0x65, 0x79];
  for (const [main, sub, kv, dead = false] of changes) {
    bytes.push(0, 0, 0, 0, 0, 0, 0, main, 0x5f, 0, 0, 0, 0, 0, 0, 0, sub);
    if (dead) bytes.push(0x74);
    bytes.push(...encode(KeyValue, create(KeyValue, kv)));
  }
  return crc32c(toArray(String.fromCharCode(...bytes)));
}

function hashAt(fixture: EtcdStateFixture, revision: number): unknown {
  const found = fixture.state.mvcc.hash(revision);
  return "hash" in found ? found.hash : textOf(found);
}

const rowOf = (key: string, value: string, made: number, changed = made, version = 1): Partial<KeyValue> => ({
  key,
  value,
  createRevision: made,
  modRevision: changed,
  version,
});

const member = (n: number, isLearner = false): ClusterMember => ({
  ...create(Member, { id: String(n) as MemberId, peerUrls: [`http://n${n}:2380`], isLearner }),
  node: `n${n}` as NodeId,
});

/** A primary lessor with leases 1 to `count`, each granted at time 0 for `ttl` seconds. */
function lessorWith(count: number, ttl: number): Lessor {
  const lessor = new Lessor(2);
  lessor.promote(0, 0);
  for (let n = 1; n <= count; n += 1) lessor.grant(lease(n), ttl, 0);
  return lessor;
}

const RETRY = 7 * SECOND;

export const STORE_CASES = {
  revisions: () => {
    const fixture = new EtcdStateFixture();
    fixture.put("a");
    fixture.put("b");
    const two = fixture.revision;
    fixture.del("nothing");
    fixture.txn({ compare: [compareOf("a", { target: "VERSION", version: 9 })], success: [op.put("c")] });
    return firstMismatch(
      ["revision after two puts", two, 3],
      ["revision after a no-op delete and txn", fixture.revision, 3],
    );
  },
  generations: () => {
    const fixture = new EtcdStateFixture();
    fixture.put("a", "1");
    fixture.put("a", "2");
    fixture.del("a");
    const gone = fixture.all();
    fixture.put("a", "3");
    return firstMismatch(
      ["keys after the delete", gone, []],
      ["a recreated key starts a new generation", rows(fixture.get("a").kvs), ["a=3 5 5 1"]],
    );
  },
  reads: () => {
    const fixture = new EtcdStateFixture();
    for (const key of ["a", "b", "c"]) fixture.put(key, key);
    const at = (revision: number) => {
      const found = fixture.state.range(rangeOf("a", { revision }));
      return textOf(found) ?? "read";
    };
    const before = at(9);
    fixture.compact(3);
    return firstMismatch(
      ["read at a future revision", before, "mvcc: required revision is a future revision"],
      ["read at the compacted revision", at(3), "read"],
      ["read below the compacted revision", at(2), "mvcc: required revision has been compacted"],
      ["compacting the same revision again", textOf(fixture.compact(3)), "mvcc: required revision has been compacted"],
      ["keys in the range [a, c)", fixture.get("a", { rangeEnd: "c" }).kvs.map(({ key }) => key), ["a", "b"]],
    );
  },
  ranges: () => {
    const fixture = new EtcdStateFixture();
    for (const key of ["c", "b", "a", "d"]) fixture.put(key, key);
    const cut = fixture.get("a", { ...ALL, limit: 2 });
    const byMod = fixture.get("a", { ...ALL, limit: 2, sortTarget: "MOD", sortOrder: "DESCEND" });
    const quirk = fixture.get("a", { ...ALL, limit: 1, sortTarget: "MOD" });
    return firstMismatch(
      ["count, more and number of keys with a limit", [cut.count, cut.more, cut.kvs.length], [4, true, 2]],
      ["the limit applies after sorting", byMod.kvs.map(({ key }) => key), ["d", "a"]],
      ["the limit applies before sorting when sortOrder is NONE", quirk.kvs.map(({ key }) => key), ["b"]],
      ["more is false when the limit equals the count", fixture.get("a", { ...ALL, limit: 4 }).more, false],
      ["keysOnly omits values", fixture.get("a", { keysOnly: true }).kvs[0]?.value, ""],
    );
  },
  compaction: () => {
    const fixture = new EtcdStateFixture();
    fixture.put("a", "1");
    fixture.put("a", "2");
    fixture.put("b", "1");
    fixture.del("b");
    fixture.put("c", "1");
    fixture.put("d", "1");
    fixture.compact(6);
    const { mvcc } = fixture.state;
    return firstMismatch(
      ["keys after compaction", fixture.all(), ["a=2", "c=1", "d=1"]],
      ["keys at the compacted revision", fixture.all(6), ["a=2", "c=1"]],
      ["revisions that compaction keeps", mvcc.changesFrom(0).map(({ main }) => main), [3, 6, 7]],
      ["number of keys in the index", mvcc.keyCount, 3],
    );
  },
  /** A tombstone at the compacted revision is kept for watches that start there, but is excluded from the hash. */
  tombstone: () => {
    const fixture = new WatchFixture();
    fixture.put("a");
    fixture.del("a");
    fixture.put("b", "1");
    fixture.compact(3);
    fixture.watch("a", { startRevision: 3 });
    fixture.sync();
    return firstMismatch(
      ["a watch from the compacted revision receives the delete", fixture.takeResponses(), ["0@4:-a@3"]],
      ["the hash excludes the tombstone", hashAt(fixture, 0), hashOf([[4, 0, rowOf("b", "1", 4)]])],
    );
  },
  hash: () => {
    const fixture = new EtcdStateFixture();
    fixture.put("a", "1");
    fixture.txn({ success: [op.put("b", "1"), op.put("c", "1")] });
    fixture.del("b");
    fixture.put("a", "2");
    const early = hashAt(fixture, 4);
    const all = hashAt(fixture, 0);
    fixture.compact(4);
    const inTxn = [
      [3, 0, rowOf("b", "1", 3)],
      [3, 1, rowOf("c", "1", 3)],
      [4, 0, { key: "b" }, true],
    ] as const;
    return firstMismatch(
      ["hash at revision 4", early, hashOf([[2, 0, rowOf("a", "1", 2)], ...inTxn])],
      [
        "hash at the current revision",
        all,
        hashOf([[2, 0, rowOf("a", "1", 2)], ...inTxn, [5, 0, rowOf("a", "2", 2, 5, 2)]]),
      ],
      [
        "hash after compaction",
        hashAt(fixture, 0),
        hashOf([
          [3, 1, rowOf("c", "1", 3)],
          [5, 0, rowOf("a", "2", 2, 5, 2)],
        ]),
      ],
    );
  },
  txn: () => {
    const fixture = new EtcdStateFixture();
    const isNew = compareOf("a", { target: "CREATE", createRevision: 0 });
    const { responses, header } = fixture.txn({
      success: [
        op.get("a"),
        op.put("a", "1"),
        op.get("a"),
        op.txn({ compare: [isNew], success: [op.put("new")], failure: [op.put("old")] }),
      ],
    });
    const revisions = responses.map((each) => (each.responseRange ?? each.responsePut)?.header?.revision ?? null);
    return firstMismatch(
      ["header revision of each operation", revisions, [1, 2, 2, null]],
      ["header revision of the txn", header?.revision, 2],
      ["a read sees an earlier put in the same txn", responses[2]?.responseRange?.kvs[0]?.value, "1"],
      ["a nested compare sees the state before the txn", fixture.all(), ["a=1", "new="]],
    );
  },
  "txn-checks": () => {
    const fixture = new EtcdStateFixture();
    fixture.grant(1);
    const noLease = textOf(
      fixture.apply({ txn: txnOf({ success: [op.put("a"), op.put("b", "", { lease: lease(9) })] }) }).response,
    );
    fixture.put("k", "1", { lease: lease(1) });
    const kept = fixture.put("k", "2", { ignoreLease: true, prevKv: true });
    const tooMany = txnOf({ success: [op.txn({ success: Array.from({ length: 128 }, (_, i) => op.put(`k${i}`)) })] });
    const most = txnOf({ success: Array.from({ length: 128 }, (_, i) => op.put(`k${i}`)) });
    return firstMismatch(
      ["put with an unknown lease", noLease, "requested lease not found"],
      ["the failed txn writes nothing", [fixture.revision, fixture.all()], [3, ["k=2"]]],
      ["ignoreLease keeps the key's lease", fixture.leaseOf("k"), "1"],
      ["prevKv returns the previous value", kept.prevKv?.value, "1"],
      [
        "txn with 129 operations, counting nested ones",
        textOf(checkTxn(tooMany, RULES)),
        "too many operations in txn request",
      ],
      ["txn with 128 operations", checkTxn(most, RULES), null],
      [
        "txn that deletes and puts the same key",
        textOf(checkTxn(txnOf({ success: [op.del("a", "c"), op.put("b")] }), RULES)),
        "duplicate key given in txn request",
      ],
      [
        "txn that puts the same key twice",
        textOf(checkTxn(txnOf({ success: [op.put("b"), op.put("b")] }), RULES)),
        "duplicate key given in txn request",
      ],
    );
  },
  compares: () => {
    const fixture = new EtcdStateFixture();
    fixture.put("a", "1");
    fixture.put("b", "2");
    const holds = (...given: Parameters<typeof compareOf>) => fixture.txn({ compare: [compareOf(...given)] }).succeeded;
    return firstMismatch(
      [
        "a value compare fails on a missing key",
        holds("x", { target: "VALUE", result: "NOT_EQUAL", value: "1" }),
        false,
      ],
      ["a missing key has version 0", holds("x", { target: "VERSION", result: "EQUAL", version: 0 }), true],
      [
        "a range compare fails if only one key matches",
        holds("a", { ...ALL, target: "VALUE", result: "EQUAL", value: "1" }),
        false,
      ],
      [
        "a range compare succeeds if all keys match",
        holds("a", { ...ALL, target: "VERSION", result: "EQUAL", version: 1 }),
        true,
      ],
    );
  },
  /** A put or delete detaches a key from its lease. Revoking a lease deletes its keys in order, in one revision. */
  "lease-keys": () => {
    const fixture = new WatchFixture();
    fixture.grant(1);
    fixture.grant(2);
    for (const key of ["c", "a", "b", "free", "moved", "again"]) fixture.put(key, "", { lease: lease(1) });
    fixture.put("free");
    fixture.put("moved", "", { lease: lease(2) });
    fixture.del("again");
    fixture.put("again");
    const before = fixture.revision;
    fixture.watch("\0", ALL);
    fixture.revoke(1);
    return firstMismatch(
      ["a revocation takes one revision", fixture.revision, before + 1],
      ["watch responses", fixture.takeResponses(), [`0@12:-a@12,-b@12,-c@12`]],
      ["keys after the revocation", fixture.all(), ["again=", "free=", "moved="]],
    );
  },
  "lease-grants": () => {
    const fixture = new EtcdStateFixture();
    return firstMismatch(
      [
        "a TTL below the minimum is raised",
        fixture.grant(1, 1),
        { header: { clusterId: "0", memberId: "0", revision: 1, raftTerm: 0 }, id: "1", ttl: 2, error: "" },
      ],
      ["grant with a duplicate lease id", textOf(fixture.grant(1)), "lease already exists"],
      ["grant with a TTL above the maximum", textOf(fixture.grant(2, 9_000_000_001)), "too large lease TTL"],
    );
  },
  "lease-counts": () => {
    const lessor = lessorWith(1, 10);
    const early = lessor.takeExpired(10 * SECOND - 1, RETRY);
    const renewed = lessor.renew(lease(1), 5 * SECOND);
    const put = lessor.takeExpired(14 * SECOND, RETRY);
    const over = lessor.takeExpired(15 * SECOND, RETRY);
    return firstMismatch(
      ["no lease expires before its TTL", early, []],
      ["TTL returned by the renewal", renewed, 10],
      ["a renewed lease outlives its original expiry", put, []],
      ["the lease expires one TTL after its renewal", over, ["1"]],
      ["an expired lease cannot be renewed", lessor.renew(lease(1), 15 * SECOND), null],
      ["a pending revocation is not repeated", lessor.takeExpired(16 * SECOND, RETRY), []],
      ["the revocation is retried", lessor.takeExpired(22 * SECOND, RETRY), ["1"]],
      ["at most 16 leases expire per call", lessorWith(40, 5).takeExpired(5 * SECOND, RETRY).length, 16],
    );
  },
  "lease-leaders": () => {
    const lessor = lessorWith(1, 10);
    lessor.grant(lease(2), 1_000, 0);
    lessor.setRemaining(lease(2), 700, 0);
    lessor.demote();
    const deposed = lessor.takeExpired(99 * SECOND, RETRY);
    const follower = lessor.renew(lease(1), SECOND);
    lessor.promote(SECOND, 100 * SECOND);
    return firstMismatch(
      ["a demoted lessor expires no leases", deposed, []],
      ["a demoted lessor renews no leases", follower, null],
      ["promotion resets expiry to the TTL plus an election timeout", lessor.expiresAt(lease(1)), 111 * SECOND],
      ["promotion uses the checkpointed remaining TTL", lessor.expiresAt(lease(2)), 801 * SECOND],
    );
  },
  "lease-spread": () => {
    const lessor = lessorWith(1_500, 10);
    lessor.promote(0, 0);
    const ends = Array.from({ length: 1_500 }, (_, i) => lessor.expiresAt(lease(i + 1)) ?? 0);
    return firstMismatch([
      "leases that keep their expiry when expiries are spread out",
      ends.filter((end) => end === 10 * SECOND).length,
      750,
    ]);
  },
  watches: () => {
    const fixture = new WatchFixture();
    fixture.put("a");
    fixture.watch("a", { startRevision: 2 });
    fixture.watch("a", { startRevision: 5 });
    fixture.watch("a", { rangeEnd: "b", filters: ["NOPUT"] });
    fixture.watch("a", { rangeEnd: "b" });
    fixture.watch("a", { rangeEnd: "z", filters: ["NOPUT", "NODELETE"] });
    fixture.put("a");
    fixture.sync();
    fixture.put("b");
    fixture.txn({ success: [op.del("a", "\0"), op.put("a")] });
    return firstMismatch(
      [
        "watch responses",
        fixture.takeResponses(),
        ["3@3:+a@3", "0@3:+a@2,+a@3", "0@5:-a@5,+a@5", "1@5:-a@5,+a@5", "2@5:-a@5", "3@5:-a@5,+a@5"],
      ],
      ["revision of the progress response", fixture.watchable.progress("s")?.header?.revision, 5],
    );
  },
  "watch-batches": () => {
    const fixture = new WatchFixture();
    for (let i = 0; i < 999; i += 1) fixture.put("k");
    fixture.txn({ success: [op.put("k"), op.put("l")] });
    for (let i = 0; i < 10; i += 1) fixture.put("k");
    fixture.watch("k", { rangeEnd: "m", startRevision: 1 });
    const waiting = fixture.watchable.progress("s");
    fixture.sync();
    const some = fixture.takeResponses();
    const later = fixture.watchable.progress("s");
    fixture.sync();
    const rest = fixture.takeResponses();
    const count = (deliveries: readonly string[]): readonly number[] =>
      deliveries.map((each) => each.split(",").length);
    return firstMismatch(
      ["no progress response while events are pending", [waiting, later], [null, null]],
      [
        "the first batch has 1,000 whole revisions",
        [count(some), some[0]?.endsWith("+k@1001,+l@1001")],
        [[1_001], true],
      ],
      [
        "the second batch has the remaining revisions",
        [count(rest), rest[0]?.startsWith("0@1011:+k@1002,")],
        [[10], true],
      ],
    );
  },
  "watch-prev": () => {
    const fixture = new WatchFixture();
    fixture.put("a", "1");
    const found: (string | undefined)[] = [];
    fixture.watch("a", { prevKv: true });
    for (const value of ["2", "3"]) {
      const { changes } = fixture.state.apply(create(InternalRaftRequest, { put: putOf("a", value) }), 9, 0);
      for (const { response } of fixture.watchable.notify(changes)) found.push(response.events[0]?.prevKv?.value);
    }
    return firstMismatch(["prevKv values of the events", found, ["1", "2"]]);
  },
  "watch-ids": () => {
    const fixture = new WatchFixture();
    const ids = [fixture.watch("a").watchId, fixture.watch("a").watchId];
    fixture.watchable.cancel("s", 0);
    fixture.watchable.cancel("s", 1);
    return firstMismatch(
      ["watch ids are not reused after a cancel", [...ids, fixture.watch("a").watchId], [0, 1, 2]],
      ["a duplicate watch id is rejected", fixture.watch("b", { watchId: 2 }).watchId, -1],
    );
  },
  "watch-compacted": () => {
    const fixture = new WatchFixture();
    for (let i = 0; i < 5; i += 1) fixture.put("a");
    fixture.compact(4);
    fixture.watch("a", { watchId: 7, startRevision: 3 });
    fixture.sync();
    return firstMismatch(
      ["a watch from a compacted revision is canceled", fixture.takeResponses(), ["7@0:canceled"]],
      ["the canceled watch's id stays in use", fixture.watch("a", { watchId: 7 }).canceled, true],
    );
  },
  /** When a lagging member receives a snapshot, its watches resume where they were. */
  "watch-restored": () => {
    const ahead = new EtcdStateFixture();
    const behind = new WatchFixture();
    for (const fixture of [ahead, behind]) fixture.put("a");
    behind.watch("a");
    behind.watch("a", { startRevision: 5 });
    for (const fixture of [ahead, behind]) fixture.put("a");
    for (let i = 0; i < 3; i += 1) ahead.put("a");
    behind.state.restore(ahead.state.snapshot());
    behind.watchable.onRestore();
    behind.sync();
    behind.put("a");
    return firstMismatch([
      "watch responses",
      behind.takeResponses(),
      ["0@3:+a@3", "0@6:+a@4,+a@5,+a@6", "1@6:+a@5,+a@6", "0@7:+a@7", "1@7:+a@7"],
    ]);
  },
  "watch-progress": () => {
    const fixture = new WatchFixture();
    fixture.watch("a", { progressNotify: true });
    fixture.put("a");
    const busy = fixture.watchable.notifyProgress().length;
    const quiet = fixture.watchable.notifyProgress().length;
    fixture.watch("a", { startRevision: 9 });
    return firstMismatch(
      ["progress notifications after an event", busy, 0],
      ["progress notifications after an idle interval", quiet, 1],
      ["no progress response while a watch starts at a future revision", fixture.watchable.progress("s"), null],
    );
  },
  alarms: () => {
    const fixture = new EtcdStateFixture();
    fixture.put("a");
    fixture.apply({ alarm: { action: "ACTIVATE", memberId: "1" as MemberId, alarm: "NOSPACE" } });
    const refused = textOf(fixture.apply({ put: putOf("b") }).response);
    const full = new EtcdStateFixture({ quotaBytes: 1 });
    return firstMismatch(
      ["put during a NOSPACE alarm", refused, "mvcc: database space exceeded"],
      ["delete during a NOSPACE alarm", fixture.del("a").deleted, 1],
      ["put that exceeds the quota", textOf(full.apply({ put: putOf("b") }).response), "mvcc: database space exceeded"],
    );
  },
  permissions: () => {
    const fixture = new EtcdStateFixture();
    const user = (name: string) => ({
      authUserAdd: { name, password: "p", options: { noPassword: false }, hashedPassword: "" },
    });
    for (const name of ["root", "u"]) {
      const role = name === "root" ? "root" : "r";
      fixture.apply(user(name));
      fixture.apply({ authRoleAdd: { name: role } });
      fixture.apply({ authUserGrantRole: { user: name, role } });
    }
    const perm = create(Permission, { permType: "WRITE", key: "mine" });
    fixture.apply({ authRoleGrantPermission: create(AuthRoleGrantPermissionRequest, { name: "r", perm }) });
    fixture.apply({ authEnable: {} });
    const as = (request: Parameters<EtcdStateFixture["apply"]>[0], revision = fixture.state.auth.revision) =>
      textOf(fixture.apply({ ...request, header: { id: "1", username: "u", authRevision: revision } }).response);
    return firstMismatch(
      ["put with write permission", as({ put: putOf("mine") }), null],
      ["put without write permission", as({ put: putOf("other") }), "permission denied"],
      ["prevKv without read permission", as({ put: putOf("mine", "", { prevKv: true }) }), "permission denied"],
      [
        "forbidden put in a txn's failure branch",
        as({ txn: txnOf({ failure: [op.put("other")] }) }),
        "permission denied",
      ],
      ["stale auth revision", as({ put: putOf("mine") }, 1), "revision of auth store is old"],
    );
  },
  membership: () => {
    const cluster = new Membership([member(1), member(2), member(3)]);
    cluster.apply({ kind: "remove", member: member(3) });
    const again = textOf(cluster.apply({ kind: "add", member: member(3) }));
    const learner = textOf(cluster.apply({ kind: "add", member: member(4, true) }));
    return firstMismatch(
      ["adding a removed member's id", again, "member not found"],
      ["adding a learner", learner, null],
      [
        "adding a second learner",
        textOf(cluster.apply({ kind: "add", member: member(5, true) })),
        "too many learner members in cluster",
      ],
      [
        "promoting a voter",
        textOf(cluster.apply({ kind: "promote", member: member(1) })),
        "can only promote a learner member",
      ],
    );
  },
  snapshot: () => {
    const one = new EtcdStateFixture();
    one.grant(1);
    for (const key of ["a", "b"]) one.put(key, key, { lease: lease(1) });
    one.del("b");
    one.put("c");
    one.compact(3);
    const other = new EtcdStateFixture();
    other.state.restore(one.state.snapshot());
    const same = [[...one.state.snapshot()], hashAt(one, 0)];
    const restored = [[...other.state.snapshot()], hashAt(other, 0)];
    other.revoke(1);
    return firstMismatch(
      ["snapshot bytes and hash after a restore", restored, same],
      ["revoking a restored lease deletes its keys", other.all(), ["c="]],
    );
  },
  checkpoint: () => {
    const fixture = new EtcdStateFixture();
    fixture.grant(1);
    for (const key of ["a", "b", "a"]) fixture.put(key, key, { lease: lease(1) });
    const before = [fixture.all(), fixture.all(3), fixture.revision, fixture.state.lessor.keysOf(lease(1))];
    const hash = hashAt(fixture, 0);
    const saved = fixture.state.checkpoint();
    fixture.put("late", "", { lease: lease(1) });
    fixture.del("a");
    fixture.compact(fixture.revision);
    const other = new EtcdStateFixture();
    other.state.resume(saved);
    const after = [other.all(), other.all(3), other.revision, other.state.lessor.keysOf(lease(1))];
    const itsHash = hashAt(other, 0);
    const again = other.state.checkpoint();
    other.put("other");
    const third = new EtcdStateFixture();
    third.state.resume(again);
    return firstMismatch(
      ["state after resuming from the checkpoint", after, before],
      ["hash after resuming from the checkpoint", itsHash, hash],
      ["a checkpoint excludes later puts", [third.get("other").count, third.state.mvcc.changeCount], [0, 3]],
      ["the original store does not see the resumed store's put", fixture.get("other").count, 0],
    );
  },
} as const satisfies Readonly<Record<string, () => CaseFailure>>;

export type StoreCase = keyof typeof STORE_CASES;
