/**
 * Trace events of an etcd member, in addition to those of its Raft replica. The UI derives keys, leases, watches and
 * request paths from them. Keys and values are byte strings.
 */
import type { Micros } from "../../../base/units.ts";
import type { NodeId } from "../../../raft/types.ts";
import type { RequestKey } from "../../../replica/events.ts";
import type { EtcdError } from "./api/errors.ts";
import type { LeaseId, MemberId } from "./api/ids.ts";
import type { MvccChange } from "./mvcc/history.ts";

/** Identifies a client request by its connection and call number. */
export type CallId = string;

export type EtcdEvent =
  /** A member received a request. */
  | {
      readonly type: "etcd-received";
      readonly call: CallId;
      readonly client: string;
      readonly method: string;
      readonly label: string;
    }
  /** The request was proposed under `key`; `forwarded` if another member is the leader. */
  | { readonly type: "etcd-proposed"; readonly call: CallId; readonly key: RequestKey; readonly forwarded: boolean }
  /** A linearizable read can proceed: this member has applied everything committed before the read began. */
  | { readonly type: "etcd-read-confirmed"; readonly call: CallId }
  | {
      readonly type: "etcd-answered";
      readonly call: CallId;
      readonly revision: number | null;
      readonly error: EtcdError | null;
    }
  /** An entry was applied to this member's store. */
  | {
      readonly type: "etcd-applied";
      readonly key: RequestKey;
      readonly index: number;
      readonly revision: number;
      readonly changes: readonly MvccChange[];
      /** The lease that the entry granted, if any. `ended` is the lease that it revoked. */
      readonly granted: { readonly lease: LeaseId; readonly ttl: number } | null;
      readonly ended: LeaseId | null;
      /** The revision that the entry compacted to, if any. */
      readonly compacted: number | null;
    }
  /** The store's metrics, emitted when they change. Sizes are in bytes. */
  | {
      readonly type: "etcd-figures";
      readonly revision: number;
      readonly compactRevision: number;
      readonly keys: number;
      readonly dbSize: number;
      readonly dbSizeInUse: number;
      readonly alarms: readonly string[];
      readonly watchers: number;
      readonly isLearner: boolean;
      /** Set while the member serves no clients because it has not yet reached a quorum. */
      readonly isStarting?: true;
    }
  /** The leader set a lease's expiry to `expiresIn` from now, on its own clock. */
  | {
      readonly type: "etcd-lease-counted";
      readonly lease: LeaseId;
      readonly ttl: number;
      readonly expiresIn: Micros;
      readonly by: "grant" | "keep-alive" | "leader-change" | "checkpoint";
    }
  /** The leader found an expired lease and proposes to revoke it. */
  | { readonly type: "etcd-lease-expired"; readonly lease: LeaseId }
  /** A former leader stopped tracking lease expiry. */
  | { readonly type: "etcd-leases-uncounted" }
  | {
      readonly type: "etcd-watch-created";
      readonly watch: string;
      readonly client: string;
      readonly watchId: number;
      readonly key: string;
      readonly rangeEnd: string;
      readonly startRevision: number;
      readonly synced: boolean;
    }
  | {
      readonly type: "etcd-watch-told";
      readonly watch: string;
      readonly events: readonly { readonly type: "PUT" | "DELETE"; readonly key: string; readonly revision: number }[];
      readonly revision: number;
    }
  /** The watch became, or stopped being, a slow watcher because its stream is full. */
  | { readonly type: "etcd-watch-slowed"; readonly watch: string; readonly slow: boolean }
  | { readonly type: "etcd-watch-ended"; readonly watch: string; readonly why: string | null }
  /** This member applied the membership change at log index `index`. `member` is the affected member's node. */
  | {
      readonly type: "etcd-member-changed";
      readonly index: number;
      readonly change: MemberChanged;
      readonly id: MemberId;
      readonly member: NodeId;
    }
  /** The store was restored from a snapshot, on disk or from the leader. The event carries its full contents. */
  | {
      readonly type: "etcd-restored";
      readonly revision: number;
      readonly compactRevision: number;
      readonly changes: readonly MvccChange[];
      readonly leases: readonly { readonly lease: LeaseId; readonly ttl: number }[];
    };

declare module "../../../bus/events.ts" {
  interface Events {
    etcd: EtcdEvent;
  }
}

export type MemberChanged = "added" | "learner-added" | "promoted" | "removed" | "updated";
