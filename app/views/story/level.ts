import type { Micros } from "../../../engine/index.ts";
import { part, type ProgramSample } from "../../../engine/replay.ts";

/** The remaining fraction of the holder's lease, from 1 to 0. It is 0 for a client that does not hold the lock. */
export function levelOf({ place, lease }: ProgramSample, at: Micros): number {
  if (place !== 0) return 0;
  return lease === null ? 1 : part(lease.endsAt - at, lease.span);
}
