/** Trace events of ZooKeeper servers and clients. */
import type { Micros } from "../../../base/units.ts";
import type { ProcessId } from "../../../bus/command.ts";
import type { SessionId, WatcherMode, WatchEventType, ZkResponse, Zxid } from "./api.ts";

/** Why a member refuses or drops a client, or a client library leaves a server. */
export type ZooKeeperReason =
  /** A member without a leader serves no requests, not even reads, because it cannot tell how stale they are. */
  | { readonly rule: "no-leader" }
  | { readonly rule: "leader-changed"; readonly from: ProcessId | null; readonly to: ProcessId | null }
  /** The member caught up from a snapshot, so it cannot tell which changes its clients' watches missed. */
  | { readonly rule: "snapshot-installed" }
  /** The client has seen a newer zxid than this member, so serving it would go back in time. */
  | { readonly rule: "client-is-ahead"; readonly theirs: Zxid; readonly ours: Zxid }
  | { readonly rule: "session-expired"; readonly session: SessionId }
  | { readonly rule: "session-moved"; readonly session: SessionId }
  | { readonly rule: "session-closed"; readonly session: SessionId }
  /** The client has opened another connection for its session. */
  | { readonly rule: "client-reconnected"; readonly session: SessionId }
  | { readonly rule: "connection-closed" }
  /** `length` and `most` are in bytes. */
  | { readonly rule: "packet-too-long"; readonly length: number; readonly most: number }
  | { readonly rule: "connect-timeout"; readonly timeout: Micros }
  /** Nothing was received for two thirds of the session timeout. */
  | { readonly rule: "read-timeout"; readonly timeout: Micros };

/** Events from applying the log. Every member emits the same ones, each at its own time. */
export type ZooKeeperApplied =
  | {
      readonly type: "znode-created";
      readonly path: string;
      readonly zxid: Zxid;
      readonly data: string;
      readonly owner: SessionId | null;
    }
  | { readonly type: "znode-changed"; readonly path: string; readonly zxid: Zxid; readonly data: string }
  /** `session`: the session whose end deleted the ephemeral node; null for an explicit delete. */
  | {
      readonly type: "znode-deleted";
      readonly path: string;
      readonly zxid: Zxid;
      readonly session: SessionId | null;
    }
  | {
      readonly type: "session-opened";
      readonly session: SessionId;
      readonly zxid: Zxid;
      readonly timeout: Micros;
      readonly member: ProcessId;
    }
  | {
      readonly type: "session-moved";
      readonly session: SessionId;
      readonly from: ProcessId;
      readonly to: ProcessId;
    }
  | {
      readonly type: "session-expired" | "session-closed";
      readonly session: SessionId;
      readonly zxid: Zxid;
      readonly ephemerals: readonly string[];
    };

export type ZooKeeperServerEvent =
  | ZooKeeperApplied
  /** The session timed out on the leader, which proposes to close it. Expiry is at most one tick late. */
  | { readonly type: "session-ran-out"; readonly session: SessionId; readonly timeout: Micros }
  | { readonly type: "session-timers-restarted"; readonly sessions: number }
  /** The leader renewed the session, which now expires in `expiresIn`. */
  | {
      readonly type: "session-counted";
      readonly session: SessionId;
      readonly timeout: Micros;
      readonly expiresIn: Micros;
    }
  | {
      readonly type: "zk-client-connected";
      readonly client: ProcessId;
      readonly session: SessionId;
      readonly timeout: Micros;
    }
  | {
      readonly type: "zk-client-dropped";
      readonly client: ProcessId;
      readonly session: SessionId | null;
      readonly why: ZooKeeperReason;
    }
  | {
      readonly type: "zk-request-received";
      readonly client: ProcessId;
      readonly xid: number;
      readonly label: string;
      /** The command's position in the member's pipe (`command.ts`); null for a request answered locally. */
      readonly key: string | null;
    }
  | {
      readonly type: "zk-request-answered";
      readonly client: ProcessId;
      readonly xid: number;
      readonly zxid: Zxid;
      readonly err: ZkResponse["err"];
    }
  | {
      readonly type: "watch-set";
      readonly client: ProcessId;
      readonly path: string;
      readonly kind: "data" | "children";
      readonly mode: WatcherMode;
    }
  | {
      readonly type: "watch-fired";
      readonly client: ProcessId;
      readonly path: string;
      readonly event: WatchEventType;
      readonly zxid: Zxid;
    }
  | { readonly type: "watch-removed"; readonly client: ProcessId; readonly path: string }
  /** The connection closed, and its watches were dropped. */
  | { readonly type: "watches-lost"; readonly client: ProcessId; readonly paths: readonly string[] };

/** Events from the client library. Its view of the session may differ from the servers'. */
export type ZooKeeperClientEvent =
  | { readonly type: "zk-connecting"; readonly member: ProcessId; readonly session: SessionId | null }
  | {
      readonly type: "zk-connected";
      readonly member: ProcessId;
      readonly session: SessionId;
      readonly timeout: Micros;
      readonly again: boolean;
    }
  | {
      readonly type: "zk-disconnected";
      readonly member: ProcessId;
      readonly session: SessionId | null;
      readonly why: ZooKeeperReason;
    }
  | { readonly type: "zk-expired"; readonly session: SessionId }
  /** The library abandoned the session after `timeout` without a connection, by its own clock. */
  | { readonly type: "zk-given-up"; readonly session: SessionId; readonly timeout: Micros }
  | { readonly type: "zk-request"; readonly xid: number; readonly label: string }
  | { readonly type: "zk-reply"; readonly xid: number; readonly err: ZkResponse["err"]; readonly zxid: Zxid | null }
  | { readonly type: "zk-event"; readonly event: WatchEventType; readonly path: string };

export type ZooKeeperEvent = ZooKeeperServerEvent | ZooKeeperClientEvent;

declare module "../../../bus/events.ts" {
  interface Events {
    zookeeper: ZooKeeperEvent;
  }
}
