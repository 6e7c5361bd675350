import type { Micros } from "../../../../engine/index.ts";
import type { Replay } from "../../../../engine/replay.ts";

/** The shared file's last accepted write, the update that it overwrote, and any write refused since. */
export function fileAt({ writes }: Replay, at: Micros) {
  const sofar = writes.filter((write) => write.at <= at);
  const [last, before] = sofar.filter(({ taken }) => taken).toReversed();
  return {
    last,
    lost: last?.lostUpdate === true ? before : undefined,
    refused: sofar.at(-1) === last ? undefined : sofar.at(-1),
  };
}
