import type { Micros } from "../../../../engine/index.ts";
import { clampedRatio, type ProgramSample, type Replay } from "../../../../engine/replay.ts";

/** The shared file's last accepted write, the update that it overwrote, and any write refused since. */
export function fileAt({ writes }: Replay, at: Micros) {
  const writesSoFar = writes.filter((write) => write.at <= at);
  const [last, before] = writesSoFar.filter(({ taken }) => taken).toReversed();
  return {
    last,
    lost: last?.lostUpdate === true ? before : undefined,
    refused: writesSoFar.at(-1) === last ? undefined : writesSoFar.at(-1),
  };
}

/** The remaining fraction of the holder's lease, from 1 to 0. It is 0 for a client that does not hold the lock. */
export function leaseFraction({ place, lease }: ProgramSample, at: Micros): number {
  if (place !== 0) return 0;
  return lease === null ? 1 : clampedRatio(lease.endsAt - at, lease.span);
}
