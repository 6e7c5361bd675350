/**
 * The ZooKeeper client-server protocol, as plain data.
 *
 * Calls, results, errors and events are named as in the Java API and in the traces in
 * `e2e/conformance/recordings/zookeeper`. Node data is text, and its length is counted in UTF-8 bytes as the server
 * would. Quotas are not enforced, and all clients share one address.
 */
import type { Brand } from "../../../base/brand.ts";
import type { Micros } from "../../../base/units.ts";
import type { Acl, Id } from "./acl.ts";

/** A ZooKeeper transaction ID. Every write consumes one, even if it fails, as do session creation and closing. */
export type Zxid = number;
/** 64 bits in hexadecimal, as ZooKeeper prints it. */
export type SessionId = Brand<string, "SessionId">;

export type CreateMode =
  | "PERSISTENT"
  | "EPHEMERAL"
  | "PERSISTENT_SEQUENTIAL"
  | "EPHEMERAL_SEQUENTIAL"
  /** Deleted some time after its last child is deleted. */
  | "CONTAINER"
  /** TTL nodes are deleted once they have no children and have not been written for their TTL. */
  | "PERSISTENT_WITH_TTL"
  | "PERSISTENT_SEQUENTIAL_WITH_TTL";

/** Names of KeeperException.Code. */
export type ErrorName =
  | "NoNode"
  | "NodeExists"
  | "NotEmpty"
  | "BadVersion"
  | "NoChildrenForEphemerals"
  | "BadArguments"
  | "NoAuth"
  | "InvalidACL"
  | "AuthFailed"
  | "NoWatcher"
  | "MarshallingError"
  | "RuntimeInconsistency"
  | "SessionExpired"
  | "SessionMoved"
  /** Raised by the client: the connection broke, and the request may or may not have been applied. */
  | "ConnectionLoss";

/** Versions and counters are signed 32-bit integers and wrap. */
export interface Stat {
  readonly czxid: Zxid;
  readonly mzxid: Zxid;
  readonly pzxid: Zxid;
  /** Wall-clock time, in milliseconds, of the member that received the request. */
  readonly ctime: number;
  readonly mtime: number;
  readonly version: number;
  readonly cversion: number;
  readonly aversion: number;
  readonly ephemeralOwner: SessionId | null;
  /** The data's length in UTF-8 bytes. */
  readonly dataLength: number;
  readonly numChildren: number;
}

interface Create {
  readonly path: string;
  readonly data: string;
  readonly mode: CreateMode;
  /** Default: all permissions for everyone. */
  readonly acl?: readonly Acl[];
  /** In milliseconds; only for the TTL modes. */
  readonly ttl?: number;
}

/** Version -1 matches any version. */
export type MultiOp =
  | ({ readonly call: "create" | "create2" } & Create)
  | { readonly call: "delete"; readonly path: string; readonly version: number }
  | { readonly call: "setData"; readonly path: string; readonly data: string; readonly version: number }
  | { readonly call: "check"; readonly path: string; readonly version: number };

export type WriteCall =
  | MultiOp
  | { readonly call: "multi"; readonly ops: readonly MultiOp[] }
  /** `version` is the ACL's version (`aversion` in the Stat). */
  | { readonly call: "setACL"; readonly path: string; readonly acl: readonly Acl[]; readonly version: number };

export type WatcherType = "data" | "children" | "persistent" | "recursive" | "any";
export type WatcherMode = "standard" | "persistent" | "recursive";

/** The watches that a client re-registers when it reconnects. */
export interface WatchList {
  readonly data: readonly string[];
  readonly exist: readonly string[];
  readonly child: readonly string[];
  readonly persistent: readonly string[];
  readonly recursive: readonly string[];
}

export type ReadCall =
  | { readonly call: "exists" | "getData" | "getChildren"; readonly path: string; readonly watch: boolean }
  | { readonly call: "getACL" | "getAllChildrenNumber"; readonly path: string }
  | { readonly call: "whoAmI" }
  /** Authenticates the client for the life of the connection. */
  | { readonly call: "addAuth"; readonly scheme: string; readonly auth: string }
  | { readonly call: "getEphemerals"; readonly prefix: string }
  | ({ readonly call: "setWatches"; readonly lastZxid: Zxid } & WatchList)
  | { readonly call: "addWatch"; readonly path: string; readonly mode: "persistent" | "recursive" }
  | { readonly call: "removeWatches"; readonly path: string; readonly type: WatcherType };

/** `sync` brings the client's member up to date, and writes nothing. */
export type ZkCall =
  WriteCall | ReadCall | { readonly call: "sync"; readonly path: string } | { readonly call: "closeSession" };

/**
 * The result of one operation in a multi. If the multi fails, operations before the failing one report OK, and those
 * after it report RuntimeInconsistency.
 */
export type MultiResult =
  | { readonly op: "create"; readonly path: string }
  | { readonly op: "create2"; readonly path: string; readonly stat: Stat }
  | { readonly op: "setData"; readonly stat: Stat }
  | { readonly op: "delete" | "check" }
  | { readonly err: ErrorName | "OK" };

/** The fields that are set depend on the call, as in the Java API. */
export interface ZkResult {
  readonly path?: string;
  readonly stat?: Stat;
  readonly data?: string;
  /** ZooKeeper guarantees no order; here they are sorted. */
  readonly children?: readonly string[];
  readonly results?: readonly MultiResult[];
  readonly acl?: readonly Acl[];
  /** The number of descendants. */
  readonly count?: number;
  readonly ids?: readonly Id[];
}

export type ZkResponse = { readonly err: "OK"; readonly result: ZkResult } | { readonly err: ErrorName };

export type WatchEventType = "NodeCreated" | "NodeDeleted" | "NodeDataChanged" | "NodeChildrenChanged";

export interface WatchEvent {
  readonly type: WatchEventType;
  readonly path: string;
}

/** The ID and password that a client needs to resume its session. */
export interface ZkCredentials {
  readonly session: SessionId;
  readonly password: string;
}

export type ToServer =
  /** The first packet of a connection. A null `session` requests a new session. */
  | {
      readonly type: "connect";
      readonly timeout: Micros;
      readonly lastZxid: Zxid;
      readonly session: ZkCredentials | null;
    }
  | { readonly type: "request"; readonly xid: number; readonly call: ZkCall }
  | { readonly type: "ping" };

export type ToClient =
  /** A null `session` means that the session has expired, and the connection closes. */
  | { readonly type: "connected"; readonly timeout: Micros; readonly session: ZkCredentials | null }
  /** `zxid` is the write's own zxid, or for a read the last one that this member had applied. */
  | { readonly type: "reply"; readonly xid: number; readonly zxid: Zxid; readonly answer: ZkResponse }
  | { readonly type: "event"; readonly event: WatchEvent }
  | { readonly type: "pong"; readonly zxid: Zxid };

export function isWrite(call: ZkCall): call is WriteCall {
  switch (call.call) {
    case "create":
    case "create2":
    case "delete":
    case "setData":
    case "check":
    case "multi":
    case "setACL":
      return true;
    default:
      return false;
  }
}

export function isEphemeral(mode: CreateMode): boolean {
  return mode === "EPHEMERAL" || mode === "EPHEMERAL_SEQUENTIAL";
}

export function isSequential(mode: CreateMode): boolean {
  return mode.includes("SEQUENTIAL");
}
