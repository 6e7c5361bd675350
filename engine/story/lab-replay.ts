/** What a film has of a lab, whatever its system. */
import type { Micros } from "../base/units.ts";
import type { Prize } from "../labs/lock.ts";
import type { ProcessId } from "../sim/command.ts";
import type { LabClientView, ServerView, SessionView, VersionedRow } from "../trace/lab-view.ts";
import type { Track } from "./track.ts";

/** More programs are a crowd. Its film grows with the square of their number, so it has only what a crowd's stage shows. */
export const CARDS_MAX = 4;

export interface LabReplay {
  readonly prize: Prize;
  /** What its servers are called. */
  readonly system: string;
  /** Servers that elect no leader; none where they do. */
  readonly hosts: Track<readonly HostSample[]>;
  readonly row: Track<VersionedRow | null>;
}

export interface HostSample {
  readonly id: ProcessId;
  /** `alone`: it copies no other. */
  readonly role: ServerView["role"] | "alone";
  /** Whose the lock is by this server; left out where that is not followed. */
  readonly keeps?: ProcessId | null;
  /** Of an only server whose sessions hold the lock. In a crowd, the first two. */
  readonly sessions?: readonly SessionView[];
}

export interface ProgramSample extends Pick<LabClientView, "liveness" | "state" | "token"> {
  /** That it has the prize. */
  readonly believes: boolean;
  /** The step at which its main thread stands. */
  readonly step: string | null;
  /** As the servers have it: 0 has the prize, 1 is next. Null when it is not in line. In a crowd, at most 2. */
  readonly place: number | null;
  readonly lease: { readonly endsAt: Micros; readonly span: Micros } | null;
  /** The number that orders the line. */
  readonly order?: number;
  readonly watches?: ProcessId | "all";
}

export interface ProgramReplay {
  readonly id: ProcessId;
  /** Of one that only looks on: the name by which it knows what it sees. */
  readonly sees: string | null;
  readonly samples: Track<ProgramSample>;
  readonly knows: Track<Readonly<Record<string, string>>>;
  /** Each time that a server told it of a change. */
  readonly woken: readonly Micros[];
  readonly wire: readonly Signal[];
}

/** A message between a program and a server. */
export interface Signal {
  readonly at: Micros;
  readonly takes: Micros;
  /** The first word of what the program sends; null for what comes back. */
  readonly asks: string | null;
  readonly lost?: true;
}
