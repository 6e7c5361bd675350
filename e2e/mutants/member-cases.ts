/**
 * Test cases that catch the mutants in `member-catalogue.ts`. They run whole etcd clusters, or a client against
 * scripted members, and compare with explicit expected results.
 */
import { MS, SECOND } from "../../engine/base/units.ts";
import type { ProcessId } from "../../engine/bus/command.ts";
import { CODES, etcdError } from "../../engine/systems/etcd/core/api/errors.ts";
import * as m from "../../engine/systems/etcd/core/api/messages.ts";
import { create } from "../../engine/systems/etcd/core/api/proto.ts";
import { EtcdClientFixture } from "../../engine/systems/etcd/core/client/testing.ts";
import { Concurrency } from "../../engine/systems/etcd/core/concurrency/client.ts";
import { eventsOf, lease, N1, N2, N3, ProbedCluster } from "../conformance/etcd/probe.ts";
import { type CaseFailure, firstMismatch } from "./failure.ts";

const REQUIRE_LEADER = { token: null, hasLeader: true };
const messageOf = (answer: object | null): string | null =>
  answer !== null && "message" in answer ? String(answer.message) : null;
const header = (revision: number): m.ResponseHeader => create(m.ResponseHeader, { revision });

function others(than: ProcessId): ProcessId[] {
  return [N1, N2, N3].filter((member) => member !== than);
}

function isolate(cluster: ProbedCluster, member: ProcessId): void {
  cluster.order({ type: "partition", groups: [[member], others(member)] });
}

function eventsNamed(cluster: ProbedCluster, type: string): readonly object[] {
  return cluster.events.filter(({ event }) => event.type === type);
}

export const MEMBER_CASES = {
  /** A write is answered once this member has applied it, and never before a quorum has it. */
  replies(): CaseFailure {
    const cluster = new ProbedCluster(3);
    const { follower } = cluster;
    cluster.call(follower, "KV/Put", { key: "a", value: "1" });
    const seen = cluster.call<m.RangeResponse>(follower, "KV/Range", { key: "a", serializable: true });
    const leader = cluster.leader as ProcessId;
    isolate(cluster, leader);
    const alone = cluster.start(leader, "KV/Put", { key: "a", value: "2" });
    cluster.pass(500 * MS);
    return firstMismatch(
      ["a member applies a write before it responds", seen.kvs.map(({ value }) => value), ["1"]],
      ["a write without a quorum gets no response", cluster.answer(alone), null],
    );
  },

  /** An isolated member must not serve a linearizable read from its local state. */
  "linearizable reads"(): CaseFailure {
    const cluster = new ProbedCluster(3);
    const { follower } = cluster;
    cluster.call(follower, "KV/Put", { key: "a", value: "old" });
    cluster.pass(1 * SECOND);
    isolate(cluster, follower);
    cluster.call(cluster.leader as ProcessId, "KV/Put", { key: "a", value: "new" });
    const read = cluster.start(follower, "KV/Range", { key: "a" });
    const txn = cluster.start(follower, "KV/Txn", {
      success: [create(m.RequestOp, { requestRange: create(m.RangeRequest, { key: "a" }) })],
    });
    cluster.pass(2 * SECOND);
    return firstMismatch(
      ["an isolated member does not answer a read", cluster.answer(read), null],
      ["an isolated member does not answer a read-only txn", cluster.answer(txn), null],
    );
  },

  /**
   * A read that arrives during a ReadIndex round must wait for the next round, because this one may be stale for it.
   */
  "read rounds"(): CaseFailure {
    const cluster = new ProbedCluster(3);
    const { follower } = cluster;
    const leader = cluster.leader as ProcessId;
    cluster.call(follower, "KV/Put", { key: "a", value: "old" });
    cluster.pass(1 * SECOND);
    const quality = {
      latencyMin: 300 * MS,
      latencyMax: 300 * MS,
      lossPerMillion: 0,
      duplicatePerMillion: 0,
      reorderPerMillion: 0,
    };
    cluster.order({ type: "link", link: { from: leader, to: follower }, quality });
    const early = cluster.start(follower, "KV/Range", { key: "a" });
    cluster.pass(100 * MS);
    cluster.call(leader, "KV/Put", { key: "a", value: "new" });
    const late = cluster.start(follower, "KV/Range", { key: "a" });
    cluster.until(() => cluster.answer(early) !== null && cluster.answer(late) !== null);
    const { kvs } = cluster.answer(late) as m.RangeResponse;
    return firstMismatch([
      "a read sees a write that completed before it began",
      kvs.map(({ value }) => value),
      ["new"],
    ]);
  },

  /** A read that waits on the old leader fails with "leader changed" once there is a new one. */
  "leader changes"(): CaseFailure {
    const cluster = new ProbedCluster(3);
    const { follower } = cluster;
    const old = cluster.leader as ProcessId;
    cluster.order({ type: "crash", process: old });
    const read = cluster.start(follower, "KV/Range", { key: "a" });
    cluster.until(() => cluster.answer(read) !== null);
    const since = cluster.events.findLast(({ event }) => event.type === "role-changed" && "role" in event)?.at ?? 0;
    return firstMismatch(
      ["error of the pending read", messageOf(cluster.answer(read)), "etcdserver: leader changed"],
      ["the read fails within 1 s of the election", cluster.sim.now - since < 1 * SECOND, true],
    );
  },

  /** A follower forwards renewals to the leader. The lease lives as long as it is renewed, and no longer. */
  renewals(): CaseFailure {
    const cluster = new ProbedCluster(3);
    const { follower } = cluster;
    cluster.call(follower, "Lease/LeaseGrant", { id: lease(7), ttl: 5 });
    const alive = cluster.open(follower, "Lease/LeaseKeepAlive");
    for (let i = 0; i < 4; i += 1) {
      cluster.pass(3 * SECOND);
      cluster.keepAlive(alive, lease(7));
    }
    cluster.pass(1 * SECOND);
    const ids = (): unknown => cluster.call<RequestedLeases>(follower, "Lease/LeaseLeases").leases.map(({ id }) => id);
    const kept = ids();
    cluster.pass(6 * SECOND);
    return firstMismatch(
      [
        "TTLs in the keep-alive responses",
        alive.got.map((each) => (each as m.LeaseKeepAliveResponse).ttl),
        [5, 5, 5, 5],
      ],
      ["leases during the renewals", kept, ["7"]],
      ["leases after the renewals stop", ids(), []],
    );
  },

  /** A leader that does not know that it was deposed must not renew leases. */
  "deposed leader"(): CaseFailure {
    const cluster = new ProbedCluster(3);
    const old = cluster.leader as ProcessId;
    cluster.call(old, "Lease/LeaseGrant", { id: lease(7), ttl: 60 });
    const alive = cluster.open(old, "Lease/LeaseKeepAlive");
    isolate(cluster, old);
    cluster.pass(4 * SECOND);
    cluster.keepAlive(alive, lease(7));
    cluster.pass(2 * SECOND);
    return firstMismatch(
      ["the isolated member is still the cluster's leader", cluster.leader === old, false],
      ["keep-alive responses from the deposed leader", alive.got, []],
    );
  },

  /** An expired lease is revoked once, however long the revocation takes. */
  expiry(): CaseFailure {
    const cluster = new ProbedCluster(3);
    const { follower } = cluster;
    cluster.call(follower, "Lease/LeaseGrant", { id: lease(7), ttl: 2 });
    cluster.call(follower, "KV/Put", { key: "a", lease: lease(7) });
    const stream = cluster.watch(follower, { key: "a" });
    const quality = { fsyncMin: 900 * MS, fsyncMax: 900 * MS, tornWrites: false };
    for (const process of [N1, N2, N3]) cluster.order({ type: "disk", process, quality });
    cluster.pass(12 * SECOND);
    const found = eventsNamed(cluster, "etcd-lease-expired").length;
    return firstMismatch(["number of revocations", found, 1], ["watch events", eventsOf(stream), ["DELETE a@3"]]);
  },

  /** A leader that was paused for longer than a lease's TTL confirms that it is still the leader. */
  "paused leader"(): CaseFailure {
    const cluster = new ProbedCluster(3);
    const old = cluster.leader as ProcessId;
    cluster.call(old, "Lease/LeaseGrant", { id: lease(7), ttl: 3 });
    isolate(cluster, old);
    cluster.order({ type: "pause", process: old });
    cluster.pass(6 * SECOND);
    const countBefore = cluster.events.length;
    cluster.order({ type: "resume", process: old });
    cluster.pass(1 * SECOND);
    const expired = cluster.events.slice(countBefore).filter(({ event }) => event.type === "etcd-lease-expired");
    return firstMismatch(["leases that the stale leader expired after resuming", expired.length, 0]);
  },

  /** A member generates different lease ids after each restart. */
  "generated ids"(): CaseFailure {
    const cluster = new ProbedCluster(1);
    const grant = (): unknown => cluster.call<m.LeaseGrantResponse>(N1, "Lease/LeaseGrant", { ttl: 600 });
    // A restart uses a serial number to publish the member, so only ids after two restarts are comparable.
    const [one, two] = [1, 2].map(() => {
      cluster.order({ type: "crash", process: N1 });
      cluster.order({ type: "restart", process: N1 });
      cluster.pass(5 * SECOND);
      cluster.dial(N1);
      return grant();
    }) as [m.LeaseGrantResponse, m.LeaseGrantResponse];
    return firstMismatch(
      ["error of the second grant", messageOf(two), null],
      ["both leases have the same id", one.id === two.id, false],
    );
  },

  /** The quota alarm stays active until it is disarmed, even if there is space again. */
  quota(): CaseFailure {
    const cluster = new ProbedCluster(1, { etcd: { quotaBytes: 64 * 1024 } });
    const value = "x".repeat(10_000);
    for (let i = 0; i < 9; i += 1) {
      cluster.call(N1, "KV/Put", { key: "k", value });
      // The quota sees the new size only after the backend commits.
      cluster.pass(100 * MS);
    }
    const raised = cluster.call<m.AlarmResponse>(N1, "Maintenance/Alarm", { action: "GET" }).alarms;
    const { header: now } = cluster.call<m.RangeResponse>(N1, "KV/Range", { key: "k" });
    cluster.call(N1, "KV/Compact", { revision: now?.revision, physical: true });
    cluster.call(N1, "Maintenance/Defragment");
    const still = cluster.call(N1, "KV/Put", { key: "a" });
    cluster.call(N1, "Maintenance/Alarm", { action: "DEACTIVATE", ...raised[0] });
    const after = cluster.call(N1, "KV/Put", { key: "a" });
    const full = "etcdserver: mvcc: database space exceeded";
    return firstMismatch(
      ["active alarms", raised.map(({ alarm }) => alarm), ["NOSPACE"]],
      ["error of a put while the alarm is active", messageOf(still), full],
      ["error of a put after the alarm is disarmed", messageOf(after), null],
    );
  },

  /** Without a leader, require-leader requests fail at once, and such streams end after three election timeouts. */
  "no leader"(): CaseFailure {
    const cluster = new ProbedCluster(3);
    const stream = cluster.open(N1, "Watch/Watch", REQUIRE_LEADER);
    for (const process of [N2, N3]) cluster.order({ type: "crash", process });
    cluster.pass(2_500 * MS);
    const early = cluster.answer(stream.call);
    const put = cluster.start(N1, "KV/Put", { key: "a" }, REQUIRE_LEADER);
    const opened = cluster.open(N1, "Watch/Watch", REQUIRE_LEADER);
    cluster.pass(100 * MS);
    const noLeader = "etcdserver: no leader";
    const once = [messageOf(cluster.answer(put)), messageOf(cluster.answer(opened.call))];
    cluster.pass(4 * SECOND);
    return firstMismatch(
      ["the stream stays open until three election timeouts pass", early, null],
      ["errors of a put and a new stream without a leader", once, [noLeader, noLeader]],
      ["error that ends the existing stream", messageOf(cluster.answer(stream.call)), noLeader],
    );
  },

  /** A write sent while there is no leader succeeds once one is elected, and otherwise times out. */
  waiting(): CaseFailure {
    const cluster = new ProbedCluster(3);
    for (const process of [N2, N3]) cluster.order({ type: "crash", process });
    cluster.pass(5 * SECOND);
    const timedOutPut = cluster.start(N1, "KV/Put", { key: "a" });
    cluster.pass(7_100 * MS);
    const late = messageOf(cluster.answer(timedOutPut));
    const put = cluster.start(N1, "KV/Put", { key: "a" });
    cluster.order({ type: "restart", process: N2 });
    cluster.pass(6 * SECOND);
    return firstMismatch(
      ["error of a put that is proposed but never committed", uncommitted(), "etcdserver: request timed out"],
      ["error of a put that times out without a leader", late, "context deadline exceeded"],
      [
        "revision of a put that waited for an election",
        (cluster.answer(put) as m.PutResponse | null)?.header?.revision,
        2,
      ],
    );
  },

  /** A disconnected client is removed from the lock's queue. */
  "abandoned waiters"(): CaseFailure {
    const cluster = new ProbedCluster(1);
    for (const n of [1, 2]) cluster.call(N1, "Lease/LeaseGrant", { id: lease(n), ttl: 600 });
    cluster.call(N1, "Lock/Lock", { name: "m", lease: lease(1) });
    const second = cluster.start(N1, "Lock/Lock", { name: "m", lease: lease(2) });
    cluster.pass(1 * SECOND);
    cluster.send(N1, { type: "cancel", call: second });
    cluster.pass(1 * SECOND);
    const { kvs } = cluster.call<m.RangeResponse>(N1, "KV/Range", { key: "m/", rangeEnd: "m0" });
    return firstMismatch(["keys in the lock's queue", kvs.map(({ key }) => key), ["m/1"]]);
  },

  /** A watch on a member that catches up from a snapshot receives each event once. */
  "restored watches"(): CaseFailure {
    const cluster = new ProbedCluster(3, { snapshotEntries: 20 });
    const watching = cluster.follower;
    const stream = cluster.watch(watching, { key: "a" });
    cluster.pass(500 * MS);
    isolate(cluster, watching);
    for (let i = 0; i < 60; i += 1) cluster.call(cluster.leader as ProcessId, "KV/Put", { key: "a", value: `${i}` });
    cluster.order({ type: "heal" });
    cluster.pass(5 * SECOND);
    const all = Array.from({ length: 60 }, (_, i) => `PUT a@${i + 2}`);
    return firstMismatch(["watch events across a snapshot restore", eventsOf(stream), all]);
  },

  /** A client that does not read its watch stream uses bounded memory and misses no events. */
  "slow watches"(): CaseFailure {
    const cluster = new ProbedCluster(1);
    const stream = cluster.watch(N1, { key: "a" });
    stream.slow = true;
    const value = "x".repeat(1_000);
    for (let i = 0; i < 400; i += 1) cluster.call(N1, "KV/Put", { key: "a", value });
    const inFlight = eventsOf(stream).length;
    const slowed = eventsNamed(cluster, "etcd-watch-slowed").length;
    cluster.resumeReading(stream);
    cluster.pass(1 * SECOND);
    const all = Array.from({ length: 400 }, (_, i) => `PUT a@${i + 2}`);
    return firstMismatch(
      ["the flow-control window limits the events in flight", inFlight < 80, true],
      ["watchers marked as slow while 400 events are pending", slowed, 1],
      ["watch events after the client resumes reading", eventsOf(stream), all],
    );
  },

  /** A client returns flow-control credit for the data that it has read. */
  "client windows"(): CaseFailure {
    const fixture = new EtcdClientFixture(["n1"]);
    fixture.client.watch("k");
    fixture.settle();
    fixture.message(
      fixture.last("open").call,
      create(m.WatchResponse, { header: header(1), created: true, watchId: 0 }),
    );
    for (let i = 2; i < 40; i += 1) {
      const kv = create(m.KeyValue, { key: "k", value: "x".repeat(1_000), modRevision: i });
      fixture.message(
        fixture.last("open").call,
        create(m.WatchResponse, { header: header(i), events: [create(m.Event, { kv })] }),
      );
    }
    const back = fixture.frames("window").reduce((sum, { bytes }) => sum + bytes, 0);
    return firstMismatch(["the client returns credit for most of the 38 kB", back > 20_000 && back < 45_000, true]);
  },

  /** A learner serves only local reads and its status. */
  learners(): CaseFailure {
    const cluster = new ProbedCluster(1);
    const n4 = "n4" as ProcessId;
    cluster.call(N1, "Cluster/MemberAdd", { peerUrls: ["http://n4:2380"], isLearner: true });
    cluster.order({ type: "spawn", process: n4 });
    cluster.pass(5 * SECOND);
    cluster.dial(n4);
    const refused = "etcdserver: rpc not supported for learner";
    return firstMismatch(
      ["error of a put on a learner", messageOf(cluster.call(n4, "KV/Put", { key: "a" })), refused],
      ["error of a linearizable read on a learner", messageOf(cluster.call(n4, "KV/Range", { key: "a" })), refused],
      [
        "error of a serializable read on a learner",
        messageOf(cluster.call(n4, "KV/Range", { key: "a", serializable: true })),
        null,
      ],
    );
  },

  // ── clients ──

  /** A watch resumes after the last event that its client received. */
  "client watches"(): CaseFailure {
    const fixture = new EtcdClientFixture(["n1", "n2"]);
    fixture.client.watch("k");
    fixture.settle();
    const event = create(m.Event, { type: "PUT", kv: create(m.KeyValue, { key: "k", modRevision: 8 }) });
    fixture.message(
      fixture.last("open").call,
      create(m.WatchResponse, { header: header(5), created: true, watchId: 0 }),
    );
    fixture.lose(fixture.sent[0]?.to ?? "");
    fixture.pass(1 * SECOND);
    const unseen = fixture.last("send").body as m.WatchRequest;
    fixture.message(
      fixture.last("open").call,
      create(m.WatchResponse, { header: header(7), created: true, watchId: 0 }),
    );
    fixture.message(fixture.last("open").call, create(m.WatchResponse, { header: header(9), events: [event] }));
    fixture.lose(fixture.sent.at(-1)?.to ?? "");
    fixture.pass(1 * SECOND);
    const seen = fixture.last("send").body as m.WatchRequest;
    return firstMismatch(
      ["start revision after a disconnect before any event", unseen.createRequest?.startRevision, 6],
      ["start revision after a disconnect that follows an event", seen.createRequest?.startRevision, 9],
    );
  },

  /** The client retries reads, but never a write that it has already sent. */
  "client retries"(): CaseFailure {
    const fixture = new EtcdClientFixture(["n1", "n2"]);
    fixture.client.call("KV/Put", { key: "a" });
    fixture.settle();
    fixture.lose(fixture.sent.at(-1)?.to ?? "");
    fixture.pass(10 * SECOND);
    const puts = fixture.frames("call").length;
    fixture.client.call("KV/Range", { key: "a" });
    fixture.settle();
    fixture.lose(fixture.sent.at(-1)?.to ?? "");
    fixture.pass(3 * SECOND);
    return firstMismatch(
      ["number of times the put is sent", puts, 1],
      [
        "the put fails as Unavailable, with an unknown outcome",
        fixture.took("failed").map(({ unknown, error }) => [unknown, error.code]),
        [[true, CODES.Unavailable]],
      ],
      ["number of times the read is sent", fixture.frames("call").length - puts, 2],
    );
  },

  /** A snapshot stream is reopened until it has delivered data. The 3.4 client tries each endpoint for a token. */
  "client streams"(): CaseFailure {
    const fixture = new EtcdClientFixture(["n1", "n2"]);
    fixture.client.open("Maintenance/Snapshot");
    fixture.settle();
    fixture.lose(fixture.sent.at(-1)?.to ?? "");
    fixture.pass(1 * SECOND);
    const opened = fixture.frames("open").length;
    fixture.message(fixture.last("open").call, { header: null, remainingBytes: 0, blob: "x", version: "" });
    fixture.lose(fixture.sent.at(-1)?.to ?? "");
    fixture.pass(1 * SECOND);
    const older = new EtcdClientFixture(["n1", "n2"], { user: { name: "u", password: "p" }, release: "3.4.23" });
    older.client.call("KV/Put", { key: "a" });
    older.settle();
    older.lose("n1");
    return firstMismatch(
      ["a snapshot stream is reopened before its first data", opened, 2],
      [
        "a snapshot stream is not reopened after data",
        [fixture.frames("open").length, fixture.took("ended").length],
        [2, 1],
      ],
      ["endpoints that the 3.4 client asks for a token", older.sent.map(({ to }) => to), ["n1", "n2"]],
    );
  },

  /** A client times its leases by its own clock, and stops renewing a lease that was closed. */
  "client leases"(): CaseFailure {
    const fixture = new EtcdClientFixture(["n1"]);
    const concurrency = new Concurrency(fixture.client, null);
    const session = concurrency.session({ ttl: 9 });
    fixture.settle();
    fixture.answer(fixture.last("call").call, { header: header(1), id: lease(7), ttl: 9, error: "" });
    concurrency.take(fixture.outcomes.splice(0));
    fixture.settle();
    const kept = create(m.LeaseKeepAliveResponse, { id: lease(7), ttl: 9 });
    fixture.message(fixture.last("open").call, kept);
    fixture.pass(3_100 * MS);
    const countBefore = fixture.frames("send").length;
    concurrency.close(session);
    fixture.settle();
    fixture.pass(8 * SECOND);
    const afterClose = fixture.frames("send").length - countBefore;
    const silent = new EtcdClientFixture(["n1"]);
    silent.client.keepAlive(lease(7));
    silent.settle();
    silent.message(silent.last("open").call, kept);
    silent.pass(9 * SECOND);
    return firstMismatch(
      ["keep-alives sent by one third of the TTL", countBefore, 2],
      ["keep-alives sent after the session is closed", afterClose, 0],
      [
        "reason for ending an unanswered keep-alive",
        silent.took("keep-alive-ended").map(({ why }) => why),
        ["no-answer"],
      ],
    );
  },

  /** A client's deadlines and pings. */
  "client deadlines"(): CaseFailure {
    const fixture = new EtcdClientFixture(["n1"], { requestTimeout: 5 * SECOND });
    fixture.client.call("KV/Put", { key: "a" });
    fixture.settle();
    fixture.pass(5 * SECOND);
    const quiet = new EtcdClientFixture(["n1"], { keepAlive: { time: 2 * SECOND, timeout: 6 * SECOND } });
    quiet.client.call("KV/Put", { key: "a" });
    quiet.settle();
    quiet.pass(9 * SECOND);
    const refused = new EtcdClientFixture(["n1"]);
    refused.client.call("KV/Put", { key: "a" });
    refused.settle();
    refused.error(refused.last("call").call, etcdError("NoLeader"));
    return firstMismatch(
      [
        "a put past its deadline fails with an unknown outcome",
        fixture.took("failed").map(({ unknown, error }) => [unknown, error.code]),
        [[true, 4]],
      ],
      ["cancel frames sent to the member", fixture.frames("cancel").length, 1],
      ["calls that fail after an unanswered ping", quiet.took("failed").length, 1],
      ["a no-leader error has a known outcome", refused.took("failed").map(({ unknown }) => unknown), [false]],
    );
  },
} as const;

interface RequestedLeases {
  readonly leases: readonly { readonly id: string }[];
}

export type MemberCase = keyof typeof MEMBER_CASES;

/** The leader's response to a write that it accepted just before it lost its quorum. */
function uncommitted(): string | null {
  const cluster = new ProbedCluster(3);
  const leader = cluster.leader as ProcessId;
  for (const process of [N1, N2, N3]) if (process !== leader) cluster.order({ type: "crash", process });
  const put = cluster.start(leader, "KV/Put", { key: "a" });
  cluster.pass(7_100 * MS);
  return messageOf(cluster.answer(put));
}
