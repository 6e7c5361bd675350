/**
 * The RPCs of etcd's services, and the frames that a client and a member exchange. The frames follow gRPC, but are
 * plain objects instead of HTTP/2 frames.
 */
import type { EtcdError } from "./errors.ts";
import * as m from "./messages.ts";
import type { Descriptor, Of } from "./proto.ts";

interface Method {
  readonly request: Descriptor;
  readonly response: Descriptor;
}

const unary = <Q extends Descriptor, A extends Descriptor>(request: Q, response: A) => ({ request, response });

/** Unary RPCs: one request, one response. */
export const UNARY = {
  "KV/Range": unary(m.RangeRequest, m.RangeResponse),
  "KV/Put": unary(m.PutRequest, m.PutResponse),
  "KV/DeleteRange": unary(m.DeleteRangeRequest, m.DeleteRangeResponse),
  "KV/Txn": unary(m.TxnRequest, m.TxnResponse),
  "KV/Compact": unary(m.CompactionRequest, m.CompactionResponse),
  "Lease/LeaseGrant": unary(m.LeaseGrantRequest, m.LeaseGrantResponse),
  "Lease/LeaseRevoke": unary(m.LeaseRevokeRequest, m.LeaseRevokeResponse),
  "Lease/LeaseTimeToLive": unary(m.LeaseTimeToLiveRequest, m.LeaseTimeToLiveResponse),
  "Lease/LeaseLeases": unary(m.LeaseLeasesRequest, m.LeaseLeasesResponse),
  "Lock/Lock": unary(m.LockRequest, m.LockResponse),
  "Lock/Unlock": unary(m.UnlockRequest, m.UnlockResponse),
  "Election/Campaign": unary(m.CampaignRequest, m.CampaignResponse),
  "Election/Proclaim": unary(m.ProclaimRequest, m.ProclaimResponse),
  "Election/Leader": unary(m.LeaderRequest, m.LeaderResponse),
  "Election/Resign": unary(m.ResignRequest, m.ResignResponse),
  "Cluster/MemberAdd": unary(m.MemberAddRequest, m.MemberAddResponse),
  "Cluster/MemberRemove": unary(m.MemberRemoveRequest, m.MemberRemoveResponse),
  "Cluster/MemberUpdate": unary(m.MemberUpdateRequest, m.MemberUpdateResponse),
  "Cluster/MemberList": unary(m.MemberListRequest, m.MemberListResponse),
  "Cluster/MemberPromote": unary(m.MemberPromoteRequest, m.MemberPromoteResponse),
  "Maintenance/Alarm": unary(m.AlarmRequest, m.AlarmResponse),
  "Maintenance/Status": unary(m.StatusRequest, m.StatusResponse),
  "Maintenance/Defragment": unary(m.DefragmentRequest, m.DefragmentResponse),
  "Maintenance/Hash": unary(m.HashRequest, m.HashResponse),
  "Maintenance/HashKV": unary(m.HashKVRequest, m.HashKVResponse),
  "Maintenance/MoveLeader": unary(m.MoveLeaderRequest, m.MoveLeaderResponse),
  "Maintenance/Downgrade": unary(m.DowngradeRequest, m.DowngradeResponse),
  "Auth/AuthEnable": unary(m.AuthEnableRequest, m.AuthResponse),
  "Auth/AuthDisable": unary(m.AuthDisableRequest, m.AuthResponse),
  "Auth/AuthStatus": unary(m.AuthStatusRequest, m.AuthStatusResponse),
  "Auth/Authenticate": unary(m.AuthenticateRequest, m.AuthenticateResponse),
  "Auth/UserAdd": unary(m.AuthUserAddRequest, m.AuthResponse),
  "Auth/UserGet": unary(m.AuthUserGetRequest, m.AuthUserGetResponse),
  "Auth/UserList": unary(m.AuthUserListRequest, m.AuthUserListResponse),
  "Auth/UserDelete": unary(m.AuthUserDeleteRequest, m.AuthResponse),
  "Auth/UserChangePassword": unary(m.AuthUserChangePasswordRequest, m.AuthResponse),
  "Auth/UserGrantRole": unary(m.AuthUserGrantRoleRequest, m.AuthResponse),
  "Auth/UserRevokeRole": unary(m.AuthUserRevokeRoleRequest, m.AuthResponse),
  "Auth/RoleAdd": unary(m.AuthRoleAddRequest, m.AuthResponse),
  "Auth/RoleGet": unary(m.AuthRoleGetRequest, m.AuthRoleGetResponse),
  "Auth/RoleList": unary(m.AuthRoleListRequest, m.AuthRoleListResponse),
  "Auth/RoleDelete": unary(m.AuthRoleDeleteRequest, m.AuthResponse),
  "Auth/RoleGrantPermission": unary(m.AuthRoleGrantPermissionRequest, m.AuthResponse),
  "Auth/RoleRevokePermission": unary(m.AuthRoleRevokePermissionRequest, m.AuthResponse),
} as const satisfies Readonly<Record<string, Method>>;
export type UnaryMethod = keyof typeof UNARY;

/** Streaming RPCs. `Watch/Watch` and `Lease/LeaseKeepAlive` are bidirectional; the others take one request. */
export const STREAMS = {
  "KV/RangeStream": unary(m.RangeRequest, m.RangeStreamResponse),
  "Watch/Watch": unary(m.WatchRequest, m.WatchResponse),
  "Lease/LeaseKeepAlive": unary(m.LeaseKeepAliveRequest, m.LeaseKeepAliveResponse),
  "Election/Observe": unary(m.LeaderRequest, m.LeaderResponse),
  "Maintenance/Snapshot": unary(m.SnapshotRequest, m.SnapshotResponse),
} as const satisfies Readonly<Record<string, Method>>;
export type StreamMethod = keyof typeof STREAMS;

export type AnyMethod = UnaryMethod | StreamMethod;
export const METHODS: Readonly<Record<AnyMethod, Method>> = { ...UNARY, ...STREAMS };

export function isMethod(name: string): name is AnyMethod {
  return Object.hasOwn(METHODS, name);
}

/** "Txn" for "KV/Txn". No two services have a method of the same name. */
export function withoutService(method: string): string {
  return method.slice(method.indexOf("/") + 1);
}

export function isStream(name: string): name is StreamMethod {
  return Object.hasOwn(STREAMS, name);
}

export type RequestOf<M extends UnaryMethod | StreamMethod> = Of<(typeof UNARY & typeof STREAMS)[M]["request"]>;
export type ResponseOf<M extends UnaryMethod | StreamMethod> = Of<(typeof UNARY & typeof STREAMS)[M]["response"]>;

/**
 * Grants root permissions to the gateway's health probes, as etcd's `WithRoot` does. It has the form of a simple token,
 * with an index that no log entry has. The gateway does not accept it from a client.
 */
export const PROBE_TOKEN = "internalprobekey.0";

/** gRPC request metadata. */
export interface GrpcMetadata {
  /** The token returned by Authenticate, or null. */
  readonly token: string | null;
  /** Fail instead of waiting if the member has no leader (clientv3's WithRequireLeader). */
  readonly hasLeader: boolean;
}

/** A frame sent by a client. `call` is a client-chosen ID, unique on the connection. */
export type ClientFrame =
  | {
      readonly type: "call";
      readonly call: number;
      readonly method: UnaryMethod;
      readonly metadata: GrpcMetadata;
      readonly body: object;
    }
  | { readonly type: "open"; readonly call: number; readonly method: StreamMethod; readonly metadata: GrpcMetadata }
  | { readonly type: "send"; readonly call: number; readonly body: object }
  /** The client has finished sending, which ends a keep-alive or watch stream. */
  | { readonly type: "half-close"; readonly call: number }
  /** HTTP/2's WINDOW_UPDATE: the client has consumed `bytes` of the stream (`flow.ts`). */
  | { readonly type: "window"; readonly call: number; readonly bytes: number }
  /** Cancels a unary call or a stream. */
  | { readonly type: "cancel"; readonly call: number }
  /** HTTP/2's PING. The peer replies with `pong` at once, even while busy. */
  | { readonly type: "ping" };

export type ServerFrame =
  | { readonly type: "answer"; readonly call: number; readonly body: object }
  | { readonly type: "error"; readonly call: number; readonly error: EtcdError }
  /** One response on a stream. */
  | { readonly type: "message"; readonly call: number; readonly body: object }
  /** The stream ended without an error. */
  | { readonly type: "end"; readonly call: number }
  /**
   * HTTP/2's first frame from a server. The kernel accepts connections earlier, also for a paused or starting member.
   */
  | { readonly type: "settings" }
  | { readonly type: "pong" };
