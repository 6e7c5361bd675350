/**
 * One record for each of etcd's RPCs. Every field is required, so a new RPC does not compile until its routing,
 * authorisation, retry policy and JSON paths are stated.
 */
import type { EtcdRules } from "../releases.ts";
import * as m from "./messages.ts";
import type { Descriptor } from "./proto.ts";

/** The check before a call is routed (etcd's v3rpc: `requireAuthInfo`, `isPermitted`). */
interface Access {
  readonly needs: "user" | "root";
  /** The rule of the releases that make the check. Without it, all do. */
  readonly since?: keyof EtcdRules;
}

/** The service checks the permissions on the keys, or checks for root when it applies the entry. */
const BY_SERVICE = null;
const USER_OR_OPEN: Access = { needs: "user", since: "anonymousRefused" };
const ROOT_OR_OPEN: Access = { needs: "root", since: "anonymousRefused" };
const MAINTAINER: Access = { needs: "root", since: "maintenanceGuarded" };
const ROOT: Access = { needs: "root" };

export interface Rpc {
  readonly request: Descriptor;
  readonly response: Descriptor;
  readonly access: Access | typeof BY_SERVICE;
  /** clientv3 retries a `repeatable` call when a member is unavailable, and any other only if it was not sent. */
  readonly retry: "repeatable" | "unsent";
  /** Its paths in the JSON gateway, after `/v3/`. */
  readonly paths: readonly string[];
}

export type Route =
  /** Proposed to Raft as it is. */
  | "proposal"
  /** Answered after a ReadIndex round. */
  | "read-index"
  /** Run by the member as a client program of its own: the Lock and Election services. */
  | "routine"
  /** A change of the Raft configuration. */
  | "membership"
  /** Carried out by this member alone. */
  | "maintenance"
  /** Each of these has a route of its own, in `member/calls.ts`. */
  | "range"
  | "txn"
  | "lease-grant"
  | "time-to-live"
  | "lease-list"
  | "member-list"
  | "downgrade"
  | "status";

interface UnaryRpc extends Rpc {
  readonly route: Route;
  /** The outcome of a call that only reads is never uncertain. */
  readonly effect: "reads" | "writes";
}

/** Unary RPCs: one request, one response. */
export const UNARY = {
  "KV/Range": {
    request: m.RangeRequest,
    response: m.RangeResponse,
    route: "range",
    access: BY_SERVICE,
    retry: "repeatable",
    effect: "reads",
    paths: ["kv/range"],
  },
  "KV/Put": {
    request: m.PutRequest,
    response: m.PutResponse,
    route: "proposal",
    access: BY_SERVICE,
    retry: "unsent",
    effect: "writes",
    paths: ["kv/put"],
  },
  "KV/DeleteRange": {
    request: m.DeleteRangeRequest,
    response: m.DeleteRangeResponse,
    route: "proposal",
    access: BY_SERVICE,
    retry: "unsent",
    effect: "writes",
    paths: ["kv/deleterange"],
  },
  "KV/Txn": {
    request: m.TxnRequest,
    response: m.TxnResponse,
    route: "txn",
    access: BY_SERVICE,
    retry: "unsent",
    effect: "writes",
    paths: ["kv/txn"],
  },
  "KV/Compact": {
    request: m.CompactionRequest,
    response: m.CompactionResponse,
    route: "proposal",
    access: ROOT_OR_OPEN,
    retry: "unsent",
    effect: "writes",
    paths: ["kv/compaction"],
  },
  "Lease/LeaseGrant": {
    request: m.LeaseGrantRequest,
    response: m.LeaseGrantResponse,
    route: "lease-grant",
    access: USER_OR_OPEN,
    retry: "repeatable",
    effect: "writes",
    paths: ["lease/grant"],
  },
  "Lease/LeaseRevoke": {
    request: m.LeaseRevokeRequest,
    response: m.LeaseRevokeResponse,
    route: "proposal",
    access: USER_OR_OPEN,
    retry: "repeatable",
    effect: "writes",
    paths: ["lease/revoke", "kv/lease/revoke"],
  },
  "Lease/LeaseTimeToLive": {
    request: m.LeaseTimeToLiveRequest,
    response: m.LeaseTimeToLiveResponse,
    route: "time-to-live",
    access: USER_OR_OPEN,
    retry: "repeatable",
    effect: "reads",
    paths: ["lease/timetolive", "kv/lease/timetolive"],
  },
  "Lease/LeaseLeases": {
    request: m.LeaseLeasesRequest,
    response: m.LeaseLeasesResponse,
    route: "lease-list",
    access: USER_OR_OPEN,
    retry: "repeatable",
    effect: "reads",
    paths: ["lease/leases", "kv/lease/leases"],
  },
  "Lock/Lock": {
    request: m.LockRequest,
    response: m.LockResponse,
    route: "routine",
    access: BY_SERVICE,
    retry: "unsent",
    effect: "writes",
    paths: ["lock/lock"],
  },
  "Lock/Unlock": {
    request: m.UnlockRequest,
    response: m.UnlockResponse,
    route: "routine",
    access: BY_SERVICE,
    retry: "unsent",
    effect: "writes",
    paths: ["lock/unlock"],
  },
  "Election/Campaign": {
    request: m.CampaignRequest,
    response: m.CampaignResponse,
    route: "routine",
    access: BY_SERVICE,
    retry: "unsent",
    effect: "writes",
    paths: ["election/campaign"],
  },
  "Election/Proclaim": {
    request: m.ProclaimRequest,
    response: m.ProclaimResponse,
    route: "routine",
    access: BY_SERVICE,
    retry: "unsent",
    effect: "writes",
    paths: ["election/proclaim"],
  },
  "Election/Leader": {
    request: m.LeaderRequest,
    response: m.LeaderResponse,
    route: "routine",
    access: BY_SERVICE,
    retry: "unsent",
    effect: "reads",
    paths: ["election/leader"],
  },
  "Election/Resign": {
    request: m.ResignRequest,
    response: m.ResignResponse,
    route: "routine",
    access: BY_SERVICE,
    retry: "unsent",
    effect: "writes",
    paths: ["election/resign"],
  },
  "Cluster/MemberAdd": {
    request: m.MemberAddRequest,
    response: m.MemberAddResponse,
    route: "membership",
    access: BY_SERVICE,
    retry: "unsent",
    effect: "writes",
    paths: ["cluster/member/add"],
  },
  "Cluster/MemberRemove": {
    request: m.MemberRemoveRequest,
    response: m.MemberRemoveResponse,
    route: "membership",
    access: BY_SERVICE,
    retry: "unsent",
    effect: "writes",
    paths: ["cluster/member/remove"],
  },
  "Cluster/MemberUpdate": {
    request: m.MemberUpdateRequest,
    response: m.MemberUpdateResponse,
    route: "membership",
    access: BY_SERVICE,
    retry: "unsent",
    effect: "writes",
    paths: ["cluster/member/update"],
  },
  "Cluster/MemberList": {
    request: m.MemberListRequest,
    response: m.MemberListResponse,
    route: "member-list",
    access: USER_OR_OPEN,
    retry: "repeatable",
    effect: "reads",
    paths: ["cluster/member/list"],
  },
  "Cluster/MemberPromote": {
    request: m.MemberPromoteRequest,
    response: m.MemberPromoteResponse,
    route: "membership",
    access: BY_SERVICE,
    retry: "unsent",
    effect: "writes",
    paths: ["cluster/member/promote"],
  },
  "Maintenance/Alarm": {
    request: m.AlarmRequest,
    response: m.AlarmResponse,
    route: "proposal",
    access: ROOT_OR_OPEN,
    retry: "repeatable",
    effect: "writes",
    paths: ["maintenance/alarm"],
  },
  "Maintenance/Status": {
    request: m.StatusRequest,
    response: m.StatusResponse,
    route: "status",
    access: USER_OR_OPEN,
    retry: "repeatable",
    effect: "reads",
    paths: ["maintenance/status"],
  },
  "Maintenance/Defragment": {
    request: m.DefragmentRequest,
    response: m.DefragmentResponse,
    route: "maintenance",
    access: ROOT,
    retry: "unsent",
    effect: "writes",
    paths: ["maintenance/defragment"],
  },
  "Maintenance/Hash": {
    request: m.HashRequest,
    response: m.HashResponse,
    route: "maintenance",
    access: ROOT,
    retry: "repeatable",
    effect: "reads",
    paths: ["maintenance/hash"],
  },
  "Maintenance/HashKV": {
    request: m.HashKVRequest,
    response: m.HashKVResponse,
    route: "maintenance",
    access: ROOT,
    retry: "repeatable",
    effect: "reads",
    paths: ["maintenance/hashkv"],
  },
  "Maintenance/MoveLeader": {
    request: m.MoveLeaderRequest,
    response: m.MoveLeaderResponse,
    route: "maintenance",
    access: MAINTAINER,
    retry: "repeatable",
    effect: "writes",
    paths: ["maintenance/transfer-leadership"],
  },
  "Maintenance/Downgrade": {
    request: m.DowngradeRequest,
    response: m.DowngradeResponse,
    route: "downgrade",
    access: MAINTAINER,
    retry: "unsent",
    effect: "writes",
    paths: ["maintenance/downgrade"],
  },
  "Auth/AuthEnable": {
    request: m.AuthEnableRequest,
    response: m.AuthResponse,
    route: "proposal",
    access: BY_SERVICE,
    retry: "unsent",
    effect: "writes",
    paths: ["auth/enable"],
  },
  "Auth/AuthDisable": {
    request: m.AuthDisableRequest,
    response: m.AuthResponse,
    route: "proposal",
    access: BY_SERVICE,
    retry: "unsent",
    effect: "writes",
    paths: ["auth/disable"],
  },
  "Auth/AuthStatus": {
    request: m.AuthStatusRequest,
    response: m.AuthStatusResponse,
    route: "proposal",
    access: BY_SERVICE,
    retry: "unsent",
    effect: "reads",
    paths: ["auth/status"],
  },
  "Auth/Authenticate": {
    request: m.AuthenticateRequest,
    response: m.AuthenticateResponse,
    route: "read-index",
    access: BY_SERVICE,
    retry: "unsent",
    effect: "reads",
    paths: ["auth/authenticate"],
  },
  "Auth/UserAdd": {
    request: m.AuthUserAddRequest,
    response: m.AuthResponse,
    route: "proposal",
    access: BY_SERVICE,
    retry: "unsent",
    effect: "writes",
    paths: ["auth/user/add"],
  },
  "Auth/UserGet": {
    request: m.AuthUserGetRequest,
    response: m.AuthUserGetResponse,
    route: "proposal",
    access: BY_SERVICE,
    retry: "repeatable",
    effect: "reads",
    paths: ["auth/user/get"],
  },
  "Auth/UserList": {
    request: m.AuthUserListRequest,
    response: m.AuthUserListResponse,
    route: "proposal",
    access: BY_SERVICE,
    retry: "repeatable",
    effect: "reads",
    paths: ["auth/user/list"],
  },
  "Auth/UserDelete": {
    request: m.AuthUserDeleteRequest,
    response: m.AuthResponse,
    route: "proposal",
    access: BY_SERVICE,
    retry: "unsent",
    effect: "writes",
    paths: ["auth/user/delete"],
  },
  "Auth/UserChangePassword": {
    request: m.AuthUserChangePasswordRequest,
    response: m.AuthResponse,
    route: "proposal",
    access: BY_SERVICE,
    retry: "unsent",
    effect: "writes",
    paths: ["auth/user/changepw"],
  },
  "Auth/UserGrantRole": {
    request: m.AuthUserGrantRoleRequest,
    response: m.AuthResponse,
    route: "proposal",
    access: BY_SERVICE,
    retry: "unsent",
    effect: "writes",
    paths: ["auth/user/grant"],
  },
  "Auth/UserRevokeRole": {
    request: m.AuthUserRevokeRoleRequest,
    response: m.AuthResponse,
    route: "proposal",
    access: BY_SERVICE,
    retry: "unsent",
    effect: "writes",
    paths: ["auth/user/revoke"],
  },
  "Auth/RoleAdd": {
    request: m.AuthRoleAddRequest,
    response: m.AuthResponse,
    route: "proposal",
    access: BY_SERVICE,
    retry: "unsent",
    effect: "writes",
    paths: ["auth/role/add"],
  },
  "Auth/RoleGet": {
    request: m.AuthRoleGetRequest,
    response: m.AuthRoleGetResponse,
    route: "proposal",
    access: BY_SERVICE,
    retry: "repeatable",
    effect: "reads",
    paths: ["auth/role/get"],
  },
  "Auth/RoleList": {
    request: m.AuthRoleListRequest,
    response: m.AuthRoleListResponse,
    route: "proposal",
    access: BY_SERVICE,
    retry: "repeatable",
    effect: "reads",
    paths: ["auth/role/list"],
  },
  "Auth/RoleDelete": {
    request: m.AuthRoleDeleteRequest,
    response: m.AuthResponse,
    route: "proposal",
    access: BY_SERVICE,
    retry: "unsent",
    effect: "writes",
    paths: ["auth/role/delete"],
  },
  "Auth/RoleGrantPermission": {
    request: m.AuthRoleGrantPermissionRequest,
    response: m.AuthResponse,
    route: "proposal",
    access: BY_SERVICE,
    retry: "unsent",
    effect: "writes",
    paths: ["auth/role/grant"],
  },
  "Auth/RoleRevokePermission": {
    request: m.AuthRoleRevokePermissionRequest,
    response: m.AuthResponse,
    route: "proposal",
    access: BY_SERVICE,
    retry: "unsent",
    effect: "writes",
    paths: ["auth/role/revoke"],
  },
} as const satisfies Readonly<Record<string, UnaryRpc>>;
export type UnaryMethod = keyof typeof UNARY;

/** Streaming RPCs. `Watch/Watch` and `Lease/LeaseKeepAlive` are bidirectional; the others take one request. */
export const STREAMS = {
  "KV/RangeStream": {
    request: m.RangeRequest,
    response: m.RangeStreamResponse,
    access: BY_SERVICE,
    retry: "unsent",
    paths: [],
  },
  "Watch/Watch": {
    request: m.WatchRequest,
    response: m.WatchResponse,
    access: BY_SERVICE,
    retry: "unsent",
    paths: ["watch"],
  },
  "Lease/LeaseKeepAlive": {
    request: m.LeaseKeepAliveRequest,
    response: m.LeaseKeepAliveResponse,
    access: USER_OR_OPEN,
    retry: "unsent",
    paths: ["lease/keepalive"],
  },
  "Election/Observe": {
    request: m.LeaderRequest,
    response: m.LeaderResponse,
    access: BY_SERVICE,
    retry: "unsent",
    paths: ["election/observe"],
  },
  "Maintenance/Snapshot": {
    request: m.SnapshotRequest,
    response: m.SnapshotResponse,
    access: ROOT,
    retry: "repeatable",
    paths: ["maintenance/snapshot"],
  },
} as const satisfies Readonly<Record<string, Rpc>>;
export type StreamMethod = keyof typeof STREAMS;
