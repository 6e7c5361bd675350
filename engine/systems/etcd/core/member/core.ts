/** The interface and types shared by the components of an etcd member. */
import type { Micros } from "../../../../base/units.ts";
import type { NodeId } from "../../../../raft/types.ts";
import type { ServiceHost } from "../../../../replica/service.ts";
import type { ConnectionId, Env, Stamp } from "../../../../bus/process.ts";
import type { EtcdError } from "../api/errors.ts";
import type { MemberId } from "../api/ids.ts";
import type { ResponseHeader } from "../api/messages.ts";
import type { GrpcMetadata, UnaryMethod } from "../api/methods.ts";
import type { CallId, EtcdEvent } from "../events.ts";
import type { EtcdState } from "../state.ts";
import type { EtcdMemberConfig } from "./config.ts";

/** The recipient of a response. */
export type Caller =
  | { readonly type: "client"; readonly connection: ConnectionId; readonly call: number }
  | { readonly type: "routine"; readonly id: number }
  /** Another member that forwarded a client's request. */
  | { readonly type: "peer"; readonly node: NodeId; readonly serial: number }
  | { readonly type: "nobody" };

export const NOBODY: Caller = { type: "nobody" };
export const NO_METADATA: GrpcMetadata = { token: null, hasLeader: false };

/** One timer per component. Timers use awake time, which stops while the process is paused. */
export type TimerName =
  "requests" | "reads" | "sync" | "progress" | "expiry" | "forwards" | "leaderless" | "commit" | "version";
export const TIMERS: readonly TimerName[] = [
  "requests",
  "reads",
  "sync",
  "progress",
  "expiry",
  "forwards",
  "leaderless",
  "commit",
  "version",
];
export type Timers = Record<TimerName, Micros | null>;

export interface MemberCore extends Pick<Env, "engine"> {
  readonly config: EtcdMemberConfig;
  readonly state: EtcdState;
  readonly host: ServiceHost;
  readonly timers: Timers;
  /** The known leader; `leaderSince` is when it became known. */
  readonly leader: NodeId | null;
  readonly leaderSince: Micros | null;
  /** When this member itself was last elected. */
  readonly electedAt: Micros | null;
  /** When the leader was lost. Null while there is one, and before the first loss. */
  readonly leaderlessSince: Micros | null;
  readonly isLearner: boolean;
  readonly ownId: MemberId;
  /** Unique within one incarnation, starting at 1. Used for requests, lease IDs and forwarded requests. */
  nextSerial(): number;
  /** Opens a connection to another member's peer port. */
  dial(to: NodeId): ConnectionId;
  /** Completes a response header as etcd does: revision 0 is replaced by the current revision. */
  header(given: ResponseHeader | null): ResponseHeader;
  /** A header without a revision, as the Cluster service returns. */
  memberHeader(): ResponseHeader;
  /** Executes an RPC as if a client had sent it. The response goes to `answer`, synchronously or later. */
  call(caller: Caller, method: UnaryMethod, metadata: GrpcMetadata, body: object, stamp: Stamp): void;
  answer(caller: Caller, response: object | EtcdError, stamp: Stamp): void;
  /** Null when tracing is off. */
  readonly emit: ((event: EtcdEvent) => void) | null;
}

export function callId(connection: ConnectionId, call: number): CallId {
  return `${connection}#${call}`;
}

/** The call's ID in the trace; null unless the caller is a client. */
export function nameOf(caller: Caller): CallId | null {
  return caller.type === "client" ? callId(caller.connection, caller.call) : null;
}

export function isFailure(value: object): value is EtcdError {
  return "code" in value && "message" in value;
}

/** The earlier of two times, ignoring null. */
export function earlierTime(a: Micros | null, b: Micros | null): Micros | null {
  return a === null || (b !== null && b < a) ? b : a;
}

/** A placeholder for operations that do not use the time. */
export const NO_TIME: Stamp = { mono: 0, wall: 0, awake: 0 };

/** Selects the callers that have disconnected or cancelled. */
export type IsGone = (caller: Caller) => boolean;
