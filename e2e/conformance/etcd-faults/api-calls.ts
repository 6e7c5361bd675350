/** The fault matrix's calls, one or more for every etcd API family, and the data that they expect in the store. */
import { type MemberId, NO_MEMBER } from "../../../engine/systems/etcd/core/api/ids.ts";
import * as m from "../../../engine/systems/etcd/core/api/messages.ts";
import { create } from "../../../engine/systems/etcd/core/api/proto.ts";
import { compareOf, op } from "../../../engine/systems/etcd/core/testing.ts";
import { base64, type MatrixCall, get, grpc, leaseOf, post, REQUIRE_LEADER, type CallTarget } from "./call.ts";
import type { Headers, MemberClient } from "./client.ts";
import { MEMBERS } from "./cluster.ts";

const LONG_TTL = 600;
const UNKNOWN_MEMBER = "12345" as MemberId;
/** The store's revision is at least this after `populate`, so there is a revision for each compaction. */
const FIRST_CANDIDATE_REVISION = 6;

export async function populate(client: MemberClient): Promise<void> {
  for (const value of ["0", "0", "0", "1"]) await client.call("KV/Put", { key: "key", value });
  const candidates = MEMBERS.flatMap((index) => ["office", "resigned", "held"].map((name) => `${name}${index}/0`));
  await client.call("KV/Txn", { success: candidates.map((key) => op.put(key, "first")) });
  for (const index of MEMBERS)
    for (const kind of ["long", "revoked"] as const)
      await client.call("Lease/LeaseGrant", { id: leaseOf(kind, { index }), ttl: LONG_TTL });
}

const valueOf = ({ kvs }: m.RangeResponse): string => (kvs[0] === undefined ? "no key" : `value ${kvs[0].value}`);
const requireLeader = (): Headers => REQUIRE_LEADER;
const candidate = (name: string, target: CallTarget): m.LeaderKey => ({
  name: `${name}${target.index}`,
  key: `${name}${target.index}/0`,
  rev: FIRST_CANDIDATE_REVISION,
  lease: leaseOf("long", target),
});
export const watchOf = (key: string): Partial<m.WatchRequest> => ({
  createRequest: create(m.WatchCreateRequest, { key }),
});
const watchState = ({ created, canceled }: m.WatchResponse): string => `created ${created}, canceled ${canceled}`;
const longLease = (target: CallTarget) => ({ id: leaseOf("long", target) });
const ttlOf = ({ ttl }: { readonly ttl: number }): string => `TTL ${ttl}`;
const memberCount = ({ members }: { readonly members: readonly m.Member[] }): string => `${members.length} members`;

/**
 * etcd confirms linearizable reads in batches, one batch at a time. This read is sent ahead of the other calls, so that
 * it is alone in the first batch and all other reads are in the second.
 */
export const FIRST_READ = grpc("Range, first", "KV/Range", () => ({ key: "key" }), valueOf);

const KV: readonly MatrixCall[] = [
  grpc("Range", "KV/Range", () => ({ key: "key" }), valueOf),
  grpc("Range, serializable", "KV/Range", () => ({ key: "key", serializable: true }), valueOf),
  grpc("Range, require leader", "KV/Range", () => ({ key: "key" }), valueOf, requireLeader),
  grpc("Range, serializable, future revision", "KV/Range", () => ({ key: "key", serializable: true, revision: 9_999 })),
  grpc("Put", "KV/Put", ({ index }) => ({ key: `put${index}`, value: "1" })),
  grpc("Put, require leader", "KV/Put", () => ({ key: "other" }), undefined, requireLeader),
  grpc("DeleteRange", "KV/DeleteRange", () => ({ key: "missing" })),
  grpc(
    "Txn",
    "KV/Txn",
    () => ({ compare: [compareOf("key", { target: "VALUE", value: "1" })], success: [op.put("other")] }),
    ({ succeeded }) => `succeeded ${succeeded}`,
  ),
  grpc("Txn, read-only", "KV/Txn", () => ({ success: [op.get("key")] })),
  grpc("Txn, serializable", "KV/Txn", () => ({ success: [op.get("key", { serializable: true })] })),
  { ...grpc("Compact", "KV/Compact", (target) => ({ revision: target.nextNumber() })), queue: "compaction" },
];

const WATCH: readonly MatrixCall[] = [
  grpc("Watch", "Watch/Watch", () => watchOf("key"), watchState),
  grpc("Watch, require leader", "Watch/Watch", () => watchOf("key"), watchState, requireLeader),
];

const LEASE: readonly MatrixCall[] = [
  grpc("LeaseGrant", "Lease/LeaseGrant", (target) => ({ id: leaseOf("granted", target), ttl: LONG_TTL }), ttlOf),
  grpc("LeaseRevoke", "Lease/LeaseRevoke", (target) => ({ id: leaseOf("revoked", target) })),
  grpc("LeaseKeepAlive", "Lease/LeaseKeepAlive", longLease, ttlOf),
  grpc("LeaseKeepAlive, require leader", "Lease/LeaseKeepAlive", longLease, ttlOf, requireLeader),
  grpc(
    "LeaseTimeToLive",
    "Lease/LeaseTimeToLive",
    longLease,
    ({ ttl, grantedTtl }) => `granted ${grantedTtl}, ${ttl > LONG_TTL / 2 ? "most of it" : ttl} left`,
  ),
  grpc(
    "LeaseLeases",
    "Lease/LeaseLeases",
    () => ({}),
    ({ leases }, target) => `listed ${leases.some(({ id }) => id === leaseOf("long", target))}`,
  ),
];

const CONCURRENCY: readonly MatrixCall[] = [
  grpc("Lock", "Lock/Lock", (target) => ({ name: `lock${target.index}`, lease: leaseOf("long", target) })),
  grpc("Lock, no lease", "Lock/Lock", ({ index }) => ({ name: `unleased${index}` })),
  grpc("Unlock", "Lock/Unlock", () => ({ key: "missing" })),
  grpc("Campaign", "Election/Campaign", (target) => ({ name: `vote${target.index}`, lease: leaseOf("long", target) })),
  grpc("Proclaim", "Election/Proclaim", (target) => ({ leader: candidate("office", target), value: "first" })),
  grpc("Resign", "Election/Resign", (target) => ({ leader: candidate("resigned", target) })),
  ...(["Leader", "Observe"] as const).map((name) =>
    grpc(
      name,
      `Election/${name}`,
      ({ index }) => ({ name: `office${index}` }),
      ({ kv }) => `value ${kv?.value}`,
    ),
  ),
];

/** The changes are invalid in a way that etcd notices only after its health checks, so the cluster keeps its members. */
const CLUSTER: readonly MatrixCall[] = [
  grpc("MemberList", "Cluster/MemberList", () => ({}), memberCount),
  grpc("MemberList, linearizable", "Cluster/MemberList", () => ({ linearizable: true }), memberCount),
  {
    ...grpc("MemberAdd", "Cluster/MemberAdd", ({ member }) => ({ peerUrls: member.peerUrls, isLearner: true })),
    queue: "membership",
  },
  { ...grpc("MemberRemove", "Cluster/MemberRemove", () => ({ id: UNKNOWN_MEMBER })), queue: "membership" },
  { ...grpc("MemberPromote", "Cluster/MemberPromote", () => ({ id: UNKNOWN_MEMBER })), queue: "membership" },
];

const MAINTENANCE: readonly MatrixCall[] = [
  grpc(
    "Status",
    "Maintenance/Status",
    () => ({}),
    ({ leader, errors }, { member }) =>
      [leader === NO_MEMBER ? "no leader" : leader === member.id ? "leads" : "follows", ...errors].join(", "),
  ),
  grpc("Snapshot", "Maintenance/Snapshot", () => ({})),
  grpc(
    "Alarm",
    "Maintenance/Alarm",
    () => ({ action: "GET" as const }),
    ({ alarms }) => `${alarms.length} alarms`,
  ),
  grpc("Hash", "Maintenance/Hash", () => ({})),
  grpc("HashKV", "Maintenance/HashKV", () => ({})),
  grpc("Defragment", "Maintenance/Defragment", () => ({})),
  grpc("MoveLeader, to itself", "Maintenance/MoveLeader", ({ member }) => ({ targetId: member.id })),
];

const AUTH: readonly MatrixCall[] = [
  grpc("Authenticate", "Auth/Authenticate", () => ({ name: "root", password: "secret" })),
  grpc("RoleAdd", "Auth/RoleAdd", ({ index }) => ({ name: `role${index}` })),
  grpc("UserList", "Auth/UserList", () => ({})),
];

const JSON_REQUIRE_LEADER: Headers = { "grpc-metadata-hasleader": "true" };
export const jsonRequireLeader = (): Headers => JSON_REQUIRE_LEADER;
export const jsonKey = () => ({ key: base64("key") });
export const jsonWatch = () => ({ create_request: jsonKey() });
export const jsonLease = (target: CallTarget) => ({ ID: leaseOf("long", target) });

const JSON_GATEWAY: readonly MatrixCall[] = [
  post("/v3/kv/range", jsonKey),
  post("/v3/kv/put", () => ({ key: base64("other") })),
  post("/v3/lease/keepalive", jsonLease),
  post("/v3/lock/lock", (target) => ({ name: base64(`json${target.index}`), lease: leaseOf("long", target) })),
  post("/v3/watch (require leader)", jsonWatch, jsonRequireLeader, 1),
];

export const PROBES: readonly MatrixCall[] = [
  "/health",
  "/health?serializable=true",
  "/livez",
  "/readyz",
  "/readyz?verbose&exclude=linearizable_read",
  "/readyz/linearizable_read",
  "/version",
].map(get);

export const API_CALLS: readonly MatrixCall[] = [
  ...KV,
  ...WATCH,
  ...LEASE,
  ...CONCURRENCY,
  ...CLUSTER,
  ...MAINTENANCE,
  ...AUTH,
  ...JSON_GATEWAY,
  ...PROBES,
];

/** The calls that are made after the cluster has recovered. */
export const RECOVERY_CALLS: readonly MatrixCall[] = [
  grpc("Range, the key of Put", "KV/Range", ({ index }) => ({ key: `put${index}` }), valueOf),
  grpc("Put", "KV/Put", () => ({ key: "other" })),
  grpc("LeaseKeepAlive", "Lease/LeaseKeepAlive", longLease, ttlOf),
  get("/health"),
].map((call) => ({ ...call, name: `afterwards: ${call.name}` }));
