/** Real programs as the cluster sees them. What goes on inside them is not known. */
import type { Micros } from "../../../base/units.ts";
import type { ProcessId } from "../../../sim/command.ts";
import type { Ending } from "../ownership.ts";

/** The processes that stand for them. More programs than these share the last. */
export const SLOTS = ["p1", "p2", "p3", "p4", "p5", "p6", "p7", "p8"] as readonly string[] as readonly ProcessId[];

export interface Asked {
  /** Counts the program's requests from 1. */
  readonly n: number;
  readonly at: Micros;
  /** Without its service: Put, LeaseGrant. */
  readonly method: string;
  /** Its key, name or time. */
  readonly about: string;
}

export interface ProgramView {
  readonly id: ProcessId;
  /** As its machine calls it; and with a number, where that name is taken. */
  readonly program: string;
  readonly name: string;
  /** What its library calls itself; empty before its first call. */
  readonly agent: string;
  readonly connections: number;
  /** Whom it asked last. */
  readonly member: ProcessId;
  /** Calls that wait for their one answer, and streams. */
  readonly waiting: number;
  readonly streams: number;
  /** Its last requests, with fewer of those that it repeats. */
  readonly asked: readonly Asked[];
}

/** A key by which a program has a lock, or stands in line for it. */
export interface ClaimView {
  /** The revision that made the key, and the key. */
  readonly id: string;
  readonly client: ProcessId;
  readonly name: string;
  readonly lock: string;
  /** Hexadecimal. */
  readonly lease: string;
  /**
   * `holds`: it is first, and the program has been answered since. `lost`: its key is gone, whether it held or waited, and the program has
   * neither let go nor left.
   */
  readonly state: "waits" | "holds" | "lost" | "over";
  /** A put removed its lease, so it never expires. */
  readonly isStuck: boolean;
  readonly ending: Ending | null;
  readonly askedAt: Micros;
  readonly heldAt: Micros | null;
  readonly goneAt: Micros | null;
  readonly overAt: Micros | null;
  /** When its program first wrote after the loss. */
  readonly wroteAt: Micros | null;
  /** The last times that a leader set its lease's time. */
  readonly counts: readonly { readonly at: Micros; readonly left: Micros; readonly renewed: boolean }[];
}
