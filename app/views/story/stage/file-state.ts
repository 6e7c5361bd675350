import type { Micros } from "../../../../engine/index.ts";
import type { Replay } from "../../../../engine/replay.ts";

/** The write that the file holds, the one that it lost for that, and one that it has refused since. */
export function fileAt({ writes }: Replay, at: Micros) {
  const sofar = writes.filter((write) => write.at <= at);
  const [last, before] = sofar.filter(({ taken }) => taken).toReversed();
  return {
    last,
    lost: last?.lostUpdate === true ? before : undefined,
    refused: sofar.at(-1) === last ? undefined : sofar.at(-1),
  };
}
