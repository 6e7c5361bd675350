/**
 * The format of Redisson recordings (`docs/internals/recordings.md`). Times and durations are in milliseconds.
 */
import type { LOCK } from "../../../engine/labs/locks/redisson/lock.ts";
import type { ProcessId } from "../../../engine/bus/command.ts";

export type RedissonHeader = {
  readonly op: "case";
  readonly variant: keyof typeof LOCK.variants;
  readonly ttl: number;
  readonly fairLockWaitTimeout: number;
  /** How Redisson treats the replica n2. Default: no replica */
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
/** A command that reached the primary, or an event that the application observed. */
export type RedissonObservation = {
  readonly op: "seen";
  readonly at: number;
  readonly by: string;
  readonly what: string;
};

export type RedissonRecording = readonly [
  RedissonHeader,
  ...(ClientLine | FaultLine | HandLine | RedissonObservation)[],
];

export const LOCK_NAME = "lock";

/**
 * Normalises a command by removing script text, random ids and timestamps. Null if it is not part of the lock protocol.
 */
export function normaliseCommand([name = "", ...args]: readonly string[]): string | null {
  if (!["EVAL", "WAIT", "DEL", "SUBSCRIBE", "UNSUBSCRIBE"].includes(name)) return null;
  return [name, ...args.slice(name === "EVAL" ? 1 : 0)]
    .join(" ")
    .replaceAll(/[\da-f-]{8,}:\d+/g, "$me")
    .replace(/(?<=latch:\{\w+\}:)\w+/, "$request")
    .replace(/\b\d{13}\b/, "$now")
    .replace(/(?<=PUBLISH )\d+/, "$latchTime");
}
