/** The trace events of a replica: those of its Raft peer, plus storage, apply and client request events. */
import type { Micros } from "../base/units.ts";
import type { RaftEvent, Reason } from "../raft/events.ts";
import type { EntryId, EntryType, HardState, LogIndex, NodeId, Term } from "../raft/types.ts";
import type { RaftSettings } from "../bus/command.ts";

/** A log entry as the trace and the UI show it. */
export interface EntryShown extends EntryId {
  readonly type: EntryType;
  /** A short label from the state machine; empty if the entry has no command. */
  readonly label: string;
  /** The key from `request-received`; null for an entry that Raft itself created. */
  readonly request: RequestKey | null;
  /** Names a membership change, such as "add learner n6". The trace hash leaves it out, as it does stack traces. */
  readonly changeLabel?: string;
}

/** "origin/incarnation/serial". */
export type RequestKey = string;

export type ReplicaEvent =
  /**
   * Raft events pass through, except that entries become `entries-shown`, timers become `timer-set`, and
   * `apply-handed-out` is dropped.
   */
  | Exclude<
      RaftEvent,
      { type: "entries-appended" | "election-timer-reset" | "heartbeat-timer-reset" | "apply-handed-out" }
    >
  | { readonly type: "entries-shown"; readonly entries: readonly EntryShown[] }
  | { readonly type: "timer-set"; readonly timer: "election" | "heartbeat"; readonly firesIn: Micros }
  /** One WAL write. It is durable when the next sync completes. A change of only the commit index starts no sync. */
  | {
      readonly type: "persist-begun";
      readonly hardState: HardState | null;
      /** The first and last entries written. They replace the log from the first one on. */
      readonly entries: { readonly first: EntryId; readonly last: EntryId } | null;
      /** The last entry of a received snapshot, after which the log restarts. */
      readonly snapshot: EntryId | null;
    }
  /** The state recovered from disk at boot. */
  | {
      readonly type: "recovered";
      readonly term: Term;
      readonly vote: NodeId | null;
      readonly commit: LogIndex;
      readonly snapshot: EntryId;
      readonly entries: readonly EntryShown[];
      readonly tornBytes: number;
      readonly summary: string | null;
    }
  | {
      readonly type: "command-applied";
      readonly index: LogIndex;
      readonly label: string;
      readonly summary: string | null;
    }
  /** A membership change was applied. `conf-switched` has the result. */
  | { readonly type: "conf-change-applied"; readonly index: LogIndex }
  | { readonly type: "settings-taken"; readonly settings: RaftSettings }
  | { readonly type: "snapshot-taken"; readonly last: EntryId; readonly bytes: number }
  | { readonly type: "machine-restored"; readonly last: EntryId; readonly summary: string | null }
  /** A client request is about to be proposed. `entries-shown` reports its key once it is in a log. */
  | {
      readonly type: "request-received";
      readonly client: string;
      readonly request: number;
      readonly key: RequestKey;
      readonly label: string;
    }
  /** A read was answered from the state as of entry `index`. */
  | {
      readonly type: "read-answered";
      readonly client: string;
      readonly request: number;
      readonly index: LogIndex;
      readonly mode: "linearizable" | "serializable";
    }
  | { readonly type: "request-refused"; readonly client: string; readonly request: number; readonly why: Reason }
  | { readonly type: "request-answered"; readonly client: string; readonly request: number; readonly index: LogIndex };

declare module "../bus/events.ts" {
  interface Events {
    replica: ReplicaEvent;
  }
}
