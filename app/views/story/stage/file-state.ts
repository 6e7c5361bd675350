import type { Micros } from "../../../../engine/index.ts";
import { clampedRatio, type ProgramSample, type Replay } from "../../../../engine/api/replay.ts";
import { fileAfter } from "../../stage/lock/model.ts";

export function fileAt({ account: { writes } }: Replay, at: Micros) {
  return fileAfter(writes.filter((write) => write.at <= at));
}

/** The remaining fraction of the holder's lease, from 1 to 0. It is 0 for a client that does not hold the lock. */
export function leaseFraction({ place, lease }: ProgramSample, at: Micros): number {
  if (place !== 0) return 0;
  return lease === null ? 1 : clampedRatio(lease.endsAt - at, lease.span);
}
