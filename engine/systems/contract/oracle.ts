/** Who really holds a lock, read off what the servers say. Each system has its own way; a lock picks one in its `truth.ts`. */
import type { Micros } from "../../base/units.ts";
import type { ProcessId } from "../../sim/command.ts";
import type { TraceEvent } from "../../sim/events.ts";
import type { SessionView, VersionedRow } from "../../trace/lab-view.ts";

/** One place in the queue, as the servers have it. */
export interface Place {
  readonly identity: string;
  /** By whose session or request it stands there, as the servers know, whatever its client knows of it; null: not known. */
  readonly owner: ProcessId | null;
  readonly order: number | null;
  readonly expiresAt: Micros | null;
  readonly renewedAt: Micros | null;
  readonly span: Micros | null;
}

/** Why an identity is in no queue any more. */
export type Gone =
  | "deleted"
  | "lease-ended"
  | "expired"
  | "overwritten"
  | "forgotten"
  | "released"
  | "session-ended"
  | "same-session";

export interface Oracle {
  /** @returns whether the queue may be another one now */
  add(traced: TraceEvent): boolean;
  /** In order; the first really holds. */
  queue(now: Micros): readonly Place[];
  /** When the queue changes by itself; null: it does not. */
  endsAt(now: Micros): Micros | null;
  /** Engine 8 ignored `endsAt` here, and ended a hold only when the server deleted the key. */
  readonly deletesLazily?: boolean;
  whyGone(identity: string): Gone | null;
  /** Where servers can differ on it: whose the lock is by each that has it. */
  copies?(): Readonly<Record<ProcessId, ProcessId>>;
  /** Where a version takes the place of a lock. */
  row?(): VersionedRow;
  /** Where a session holds the lock, and a pool may pass that session on. */
  sessions?(): readonly SessionView[];
  state(): unknown;
  restore(state: unknown): void;
}

/** A lease or a session, as its leader counts it. */
export interface Counted {
  readonly at: Micros;
  readonly expiresAt: Micros;
  readonly span: Micros;
}

/** Connections are named by who opened them. */
export function clientOf(connection: string): ProcessId {
  return connection.slice(0, connection.indexOf("/")) as ProcessId;
}
