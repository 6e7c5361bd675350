/**
 * Trace events of an etcd client: connections, calls and their attempts, watches, leases and lock queues. `call` is the
 * client's own number for a call or stream.
 */
import type { Micros } from "../../../../base/units.ts";
import type { ProcessId } from "../../../../bus/command.ts";
import type { Bytes } from "../api/bytes.ts";
import type { EtcdError } from "../api/errors.ts";
import type { LeaseId } from "../api/ids.ts";
import type { StreamMethod, UnaryMethod } from "../api/methods.ts";

export type ConnectionLoss = "refused" | "reset" | "closed" | "dial-timeout" | "ping-unanswered";

export type ChannelEvent =
  | { readonly type: "connection-opening" | "connection-ready"; readonly member: ProcessId }
  /** `retryIn`: the delay before reconnecting to the member. */
  | {
      readonly type: "connection-lost";
      readonly member: ProcessId;
      readonly why: ConnectionLoss;
      readonly retryIn: Micros;
    }
  | { readonly type: "call-asked"; readonly call: number; readonly method: UnaryMethod; readonly body: object }
  /** `attempt` counts from 1; `wire` is the call's number on the connection. */
  | {
      readonly type: "call-sent";
      readonly call: number;
      readonly method: UnaryMethod | StreamMethod;
      readonly member: ProcessId;
      readonly attempt: number;
      readonly wire: number;
    }
  | {
      readonly type: "call-answered";
      readonly call: number;
      readonly method: UnaryMethod;
      readonly member: ProcessId;
      /** The revision in the response header; 0 if there is no header. */
      readonly revision: number;
    }
  /** The call will be retried, because it is idempotent or was certainly not applied. */
  | {
      readonly type: "call-retried";
      readonly call: number;
      readonly method: UnaryMethod | StreamMethod;
      readonly attempt: number;
      readonly error: EtcdError;
      readonly retryIn: Micros;
    }
  /** `unknown`: the request may have been applied, or may still be, so it is not retried. */
  | {
      readonly type: "call-failed";
      readonly call: number;
      readonly method: UnaryMethod;
      readonly error: EtcdError;
      readonly unknown: boolean;
    }
  | {
      readonly type: "stream-ended";
      readonly call: number;
      readonly method: StreamMethod;
      readonly error: EtcdError | null;
    }
  | { readonly type: "token-renewed"; readonly user: string };

export type WatcherEvent =
  /** A member created the watch. `resumed` is true if it was carried over from an earlier stream. */
  | {
      readonly type: "watch-opened";
      readonly watch: number;
      readonly key: Bytes;
      readonly rangeEnd: Bytes;
      readonly startRevision: number;
      readonly resumed: boolean;
    }
  | { readonly type: "watch-delivered"; readonly watch: number; readonly revision: number; readonly events: number }
  | { readonly type: "watch-broken"; readonly error: EtcdError | null; readonly watches: number }
  | { readonly type: "watch-closed"; readonly watch: number; readonly error: EtcdError | null };

export type KeeperEvent =
  | { readonly type: "keep-alive-sent"; readonly lease: LeaseId }
  /** `deadline`: the time on the client's clock at which the lease counts as lost without another response. */
  | { readonly type: "keep-alive-answered"; readonly lease: LeaseId; readonly ttl: number; readonly deadline: Micros }
  | { readonly type: "keep-alive-lost"; readonly lease: LeaseId; readonly why: KeepAliveLoss };

/** `expired`: the member reported that the lease does not exist. `no-answer`: no response within the TTL. */
export type KeepAliveLoss = "expired" | "no-answer" | "halted";

export type ConcurrencyEvent =
  | { readonly type: "session-begun"; readonly session: number; readonly lease: LeaseId; readonly ttl: number }
  | { readonly type: "session-ended"; readonly session: number; readonly lease: LeaseId; readonly why: SessionEnd }
  /** `behind`: the key that the waiter watches. The revision of the waiter's own key is its queue position. */
  | {
      readonly type: "queue-waiting";
      readonly task: number;
      readonly kind: "lock" | "campaign";
      readonly key: Bytes;
      readonly revision: number;
      readonly behind: Bytes;
      readonly behindRevision: number;
    }
  | {
      readonly type: "queue-owned";
      readonly task: number;
      readonly kind: "lock" | "campaign";
      readonly key: Bytes;
      readonly revision: number;
    }
  | { readonly type: "task-failed"; readonly task: number; readonly kind: string; readonly error: EtcdError };

export type SessionEnd = "closed" | KeepAliveLoss;

export type EtcdClientEvent = ChannelEvent | WatcherEvent | KeeperEvent | ConcurrencyEvent;

declare module "../../../../bus/events.ts" {
  interface Events {
    etcdClient: EtcdClientEvent;
  }
}
