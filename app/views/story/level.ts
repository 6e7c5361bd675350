import type { Micros } from "../../../engine/index.ts";
import { part, type ProgramSample } from "../../../engine/replay.ts";

/** A belief is an outline, and the truth is what fills it: how much of the holder's lease is left, from 1 to 0. */
export function levelOf({ place, lease }: ProgramSample, at: Micros): number {
  if (place !== 0) return 0;
  return lease === null ? 1 : part(lease.endsAt - at, lease.span);
}
