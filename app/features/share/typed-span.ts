/** Converts between a run's span and the seconds in the fields of an animation. */
import { MS, SECOND } from "../../../engine/index.ts";
import type { TimeSpan } from "../../../engine/api/replay.ts";

/** Rounds inwards, to whole milliseconds. */
export const inSeconds = ({ from, to }: TimeSpan): [from: number, to: number] => [
  Math.ceil(from / MS) / 1_000,
  Math.floor(to / MS) / 1_000,
];

/**
 * A story starts a little after zero, at a time that the field shows rounded. Only an animation from that exact start
 * opens on the story's poster, so any time up to the rounded one stands for it. Likewise, only the exact end includes the last still.
 *
 * @returns null unless the times are in order and within the run
 */
export function typedSpan(from: number, to: number, whole: TimeSpan): TimeSpan | null {
  const [first, last] = inSeconds(whole);
  const span = {
    from: from <= first ? whole.from : Math.round(from * SECOND),
    to: to === last ? whole.to : Math.round(to * SECOND),
  };
  return from >= 0 && span.from < span.to && to <= last ? span : null;
}
