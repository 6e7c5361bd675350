/** Behaviour under faults that the recorded fault matrix cannot produce: partitions, and lossy or slow links. */
import { describe, expect, it } from "vitest";
import { MS, SECOND } from "../../base/units.ts";
import { lease, N1, N2, N3, ProbedCluster } from "../../../e2e/conformance/etcd/probe.ts";
import { DEFAULT_CONFIG } from "../../run/config.ts";
import type { ProcessId } from "../../bus/command.ts";
import { etcdError } from "./core/api/errors.ts";
import type * as m from "./core/api/messages.ts";

const LEASE = { id: lease(7), ttl: 600 };

function threeMembers(): { cluster: ProbedCluster; leader: ProcessId; follower: ProcessId; other: ProcessId } {
  const cluster = new ProbedCluster(3);
  const [leader, follower] = [cluster.leader as ProcessId, cluster.follower];
  const other = [N1, N2, N3].find((member) => member !== leader && member !== follower) as ProcessId;
  cluster.call(follower, "Lease/LeaseGrant", LEASE);
  return { cluster, leader, follower, other };
}

describe("a request that a follower forwards to the leader", () => {
  it("times out on an open connection to a partitioned leader, and the next one reaches the new leader", () => {
    const { cluster, leader, follower, other } = threeMembers();
    cluster.call(follower, "Lease/LeaseTimeToLive", LEASE);
    cluster.order({ type: "partition", groups: [[leader], [follower, other]] });
    expect(cluster.call(follower, "Lease/LeaseTimeToLive", LEASE)).toEqual(etcdError("Timeout"));
    expect(cluster.call(follower, "Lease/LeaseTimeToLive", LEASE)).toMatchObject({ grantedTtl: 600 });
  });

  it("gives up dialing a partitioned leader, and reaches the new one", () => {
    const { cluster, leader, follower, other } = threeMembers();
    cluster.order({ type: "partition", groups: [[leader], [follower, other]] });
    expect(cluster.call(follower, "Lease/LeaseTimeToLive", LEASE)).toMatchObject({ grantedTtl: 600 });
  });

  it("survives a lossy link, and renewals on one stream are answered in order", () => {
    const { cluster, follower } = threeMembers();
    cluster.order({ type: "network", quality: { ...DEFAULT_CONFIG.network, lossPerMillion: 200_000 } });
    const stream = cluster.open(follower, "Lease/LeaseKeepAlive");
    const ids = Array.from({ length: 20 }, (_, i) => lease(i + 1));
    for (const id of ids) cluster.keepAlive(stream, id);
    cluster.until(() => stream.got.length === ids.length);
    expect(stream.got).toMatchObject(ids.map((id) => ({ id, ttl: id === LEASE.id ? 600 : 0 })));
  });
});

it("a serializable read at the revision of a write fails at a follower that has not applied it yet", () => {
  // clientv3's STM reads like this, and its balancer sends each read to another member.
  const { cluster, leader, follower } = threeMembers();
  const quality = { ...DEFAULT_CONFIG.network, latencyMin: 300 * MS, latencyMax: 300 * MS };
  cluster.order({ type: "link", link: { from: leader, to: follower }, quality });
  const revision = cluster.call<m.PutResponse>(leader, "KV/Put", { key: "a" }).header?.revision;
  const read = { key: "a", revision, serializable: true };
  expect(cluster.call(follower, "KV/Range", read)).toEqual(etcdError("FutureRev"));
  cluster.pass(1 * SECOND);
  expect(cluster.call(follower, "KV/Range", read)).toMatchObject({ count: 1 });
});

it.each([500, 1_500])("a follower answers a linearizable read, although its link takes %i ms each way", (delay) => {
  const { cluster, leader, follower } = threeMembers();
  // A sudden delay above the election timeout would start an election.
  for (const latency of [delay / 3, (2 * delay) / 3, delay].map((ms) => Math.round(ms * MS))) {
    const quality = { ...DEFAULT_CONFIG.network, latencyMin: latency, latencyMax: latency };
    cluster.order({ type: "link", link: { from: leader, to: follower }, quality });
    cluster.order({ type: "link", link: { from: follower, to: leader }, quality });
    cluster.pass(2 * SECOND);
  }
  cluster.call(leader, "KV/Put", { key: "a" });
  expect(cluster.call(follower, "KV/Range", { key: "a" })).toMatchObject({ count: 1 });
});

it("a transfer of leadership to a crashed member lasts until the caller gives up", () => {
  const { cluster, leader, follower } = threeMembers();
  const targetId = cluster.call<m.PutResponse>(follower, "KV/Put", { key: "a" }).header?.memberId;
  cluster.order({ type: "crash", process: follower });
  const call = cluster.start(leader, "Maintenance/MoveLeader", { targetId });
  cluster.pass(30 * SECOND);
  expect(cluster.answer(call)).toBeNull();
});

it("a member is added only when a restarted member has been connected for 5 s", () => {
  const { cluster, follower, other } = threeMembers();
  const add = (): object =>
    cluster.call(follower, "Cluster/MemberAdd", { peerUrls: ["http://n4:2380"], isLearner: true });
  cluster.pass(6 * SECOND);
  cluster.order({ type: "crash", process: other });
  cluster.order({ type: "restart", process: other });
  cluster.pass(2 * SECOND);
  expect(add()).toEqual(etcdError("Unhealthy"));
  cluster.pass(5 * SECOND);
  expect(add()).toMatchObject({ member: { isLearner: true } });
});
