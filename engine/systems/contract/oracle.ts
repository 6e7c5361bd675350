/**
 * An oracle derives a lock's actual holder and queue from the servers' trace events, whatever the clients believe. Each
 * system implements one, and each lock selects one in its `oracle.ts`.
 */
import type { Micros } from "../../base/units.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { TraceEvent } from "../../bus/events.ts";
import type { QueuePlace, SessionView, VersionedRow } from "../../trace/lab-view.ts";

/** One entry in a lock's queue, according to the servers. */
export interface QueueEntry extends Omit<QueuePlace, "client" | "watches" | "remark"> {
  /** The client whose session or request created the entry, even if that client is unaware of it. Null if unknown. */
  readonly owner: ProcessId | null;
}

/** Why an identity is no longer in the queue. */
export type LockLossReason =
  "deleted" | "lease-ended" | "expired" | "overwritten" | "forgotten" | "released" | "session-ended" | "same-session";

export interface Listed {
  readonly first: readonly string[];
  readonly length: number;
}

export interface Oracle {
  /** @returns whether the queue may have changed */
  add(traced: TraceEvent): boolean;
  /** The queue in order. The first entry is the holder. */
  queue(now: Micros): readonly QueueEntry[];
  /** When the queue will change through expiry alone, or null. */
  endsAt(now: Micros): Micros | null;
  /**
   * Set if engine version 8 ignored `endsAt` for this oracle, and ended a hold only when the server deleted the key.
   */
  readonly deletesLazily?: boolean;
  /** For systems whose servers keep the lock only in memory: a server has crashed. @returns as for `add` */
  onMemoryLost?(server: ProcessId): boolean;
  /** For systems whose running servers delete expired keys: a server has been paused. */
  onPause?(server: ProcessId): void;
  whyGone(identity: string): LockLossReason | null;
  /** For systems whose servers can disagree: the holder according to each server that has the lock. */
  copies?(now: Micros): Readonly<Record<ProcessId, ProcessId>>;
  /** For systems with a primary: the one that decides, if several act as one. */
  decidingServer?(): ProcessId;
  /** For runs of older engines, in which a replaced primary decides again when its successor is gone. */
  allowFallback?(): void;
  /** For labs that use a version check instead of a lock: the current row. */
  row?(): VersionedRow;
  /** For session-held locks: the sessions, which a connection pool may pass between clients. */
  sessions?(): readonly SessionView[];
  /** For locks whose clients read the queue: the first identities that a message lists, and their total. Else null. */
  listedIn?(body: unknown, shown: number): Listed | null;
  state(): unknown;
  restore(state: unknown): void;
}

/** A lease's or session's countdown on the leader. */
export interface Countdown {
  readonly at: Micros;
  readonly expiresAt: Micros;
  readonly span: Micros;
}

/** The client that opened a connection. A connection's name begins with that client's id. */
export function clientOf(connection: string): ProcessId {
  return connection.slice(0, connection.indexOf("/")) as ProcessId;
}
