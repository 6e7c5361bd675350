/** The lines of a recording of Redisson (`engine/harness/recordings/README.md`). Instants and spans are milliseconds. */
import type { LOCK } from "../../../labs/locks/redisson/lock.ts";
import type { ProcessId } from "../../../sim/command.ts";

export type Head = {
  readonly op: "case";
  readonly variant: keyof typeof LOCK.variants;
  readonly ttl: number;
  readonly fairLockWaitTimeout: number;
  /** How Redisson treats the replica n2; left out: there is none. */
  readonly replica?: "sentinel" | "unchecked" | "single";
  readonly endsAt: number;
};

export type ClientLine = {
  readonly op: "client";
  readonly at: number;
  readonly work: number;
  readonly limit?: number;
  readonly reentry?: string;
};
export type FaultLine = {
  readonly op: "fault";
  readonly at: number;
  readonly type: "crash" | "pause" | "resume";
  readonly process: ProcessId;
};
export type HandLine = { readonly op: "hand"; readonly at: number; readonly args: readonly string[] };
/** A command as it came to the primary, or what the application met. */
export type Seen = { readonly op: "seen"; readonly at: number; readonly by: string; readonly what: string };

export type Recording = readonly [Head, ...(ClientLine | FaultLine | HandLine | Seen)[]];

export const LOCK_NAME = "lock";

/** Without a script's text, and without what is drawn or read off a clock. Null: it is no part of a lock. */
export function commandSeen([name = "", ...args]: readonly string[]): string | null {
  if (!["EVAL", "WAIT", "DEL", "SUBSCRIBE", "UNSUBSCRIBE"].includes(name)) return null;
  return [name, ...args.slice(name === "EVAL" ? 1 : 0)]
    .join(" ")
    .replaceAll(/[\da-f-]{8,}:\d+/g, "$me")
    .replace(/(?<=latch:\{\w+\}:)\w+/, "$request")
    .replace(/\b\d{13}\b/, "$now")
    .replace(/(?<=PUBLISH )\d+/, "$latchTime");
}
