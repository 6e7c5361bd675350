/**
 * The names and types of etcd's RPCs, and the frames that a client and a member exchange. The frames follow gRPC, but are
 * plain objects instead of HTTP/2 frames.
 */
import type { EtcdError } from "./errors.ts";
import type { Of } from "./proto.ts";
import { type Route, type Rpc, STREAMS, type StreamMethod, UNARY, type UnaryMethod } from "./rpcs.ts";

export { STREAMS, type StreamMethod, UNARY, type UnaryMethod };

export type AnyMethod = UnaryMethod | StreamMethod;
export const METHODS: Readonly<Record<AnyMethod, Rpc>> = { ...UNARY, ...STREAMS };

/** The methods that take this route. */
export type Routed<R extends Route> = {
  [M in UnaryMethod]: (typeof UNARY)[M]["route"] extends R ? M : never;
}[UnaryMethod];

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
  /** The member is stopping. Open calls go on, and new ones need another connection. */
  | { readonly type: "goaway" }
  | { readonly type: "pong" };
