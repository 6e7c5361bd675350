/** The lock-lab part of a replay. It has the same shape for every backing system. */
import type { Micros } from "../base/units.ts";
import type { ProcessId } from "../bus/command.ts";
import type { ClientDetail, LockRecord } from "../trace/close-up.ts";
import type { LabClientView, HostRole, SessionView, VersionedRow } from "../trace/lab-view.ts";
import type { Track } from "./track.ts";

export type * from "../trace/close-up.ts";

/**
 * A lab with more clients than this is crowded. Its replay would grow quadratically with the number of clients, so it
 * keeps only the data that the compact stage shows.
 */
export const CARDS_MAX = 4;

export interface LabReplay {
  /** The display name of the backing system. */
  readonly system: string;
  /** The servers of a system without leader election. Empty for Raft-based systems. */
  readonly hosts: Track<readonly HostSample[]>;
  readonly row: Track<RowSample | null>;
}

export interface RowSample extends VersionedRow {
  /** Set while the count is wrong: the number of increments that the clients have completed. */
  readonly expected?: number;
}

/** The details of a run of at most two clients and three servers, if its lock has a `close-up.ts`. */
export interface CloseUpReplay {
  /** Absent where the clients check a version, which `LabReplay.row` has. */
  readonly record?: Track<LockRecord>;
  readonly clients: Readonly<Record<ProcessId, Track<ClientDetail>>>;
}

export interface HostSample {
  readonly id: ProcessId;
  readonly role: HostRole;
  /** The lock holder according to this server. Omitted where that is not tracked. */
  readonly keeps?: ProcessId | null;
  /** Set for a single server whose sessions hold the lock. A crowded lab keeps only the first two. */
  readonly sessions?: readonly SessionView[];
}

export interface ProgramSample extends Pick<LabClientView, "liveness" | "state" | "standing" | "token"> {
  /** Set at the step that writes to the file: whether the write has been sent yet. */
  readonly write?: "ready" | "sent";
  /** For a client that checks a version: the value that it last read or wrote. */
  readonly value?: string;
  /** The current step of the client's main thread. */
  readonly step: string | null;
  /** The queue position according to the servers: 0 is the holder, null is not queued. Capped at 2 in a crowded lab. */
  readonly place: number | null;
  readonly lease: { readonly endsAt: Micros; readonly span: Micros } | null;
  /** The number by which the queue is sorted, such as etcd's create revision. */
  readonly order?: number;
  readonly watches?: ProcessId | "all";
}

export interface ProgramReplay {
  readonly id: ProcessId;
  /** For an observer: the key in `variables` that holds the observed value. */
  readonly observedVariable: string | null;
  readonly samples: Track<ProgramSample>;
  /** For a user's program: the client's line in the whole source, from 1. Null before it has started. */
  readonly lines?: Track<number | null>;
  readonly variables: Track<Readonly<Record<string, string>>>;
  /** The times at which a server notified the client of a change. */
  readonly notifiedAt: readonly Micros[];
  readonly wire: readonly ClientServerMessage[];
}

/** A message between a program and a server. */
export interface ClientServerMessage {
  readonly at: Micros;
  readonly duration: Micros;
  /** The first word of a request, or null for a response. */
  readonly requestName: string | null;
  readonly server: ProcessId;
  /** The message in short, such as "get lock/*" or "OK". */
  readonly summary: string;
  readonly lost?: true;
}
