/** A short timeline has no room for the mark of a brief scene, so there every scene gets the same length. */
import { clampedRatio, lengthOf, segmentAt, type TimeScale } from "../../../../engine/api/replay.ts";

export function evenScale(timeScale: TimeScale): TimeScale {
  let end = 0;
  return timeScale.map((segment) => {
    const starts = end;
    const lasts = segment.lasts / lengthOf(timeScale.filter(({ scene }) => scene === segment.scene));
    end += lasts;
    return { ...segment, starts, lasts };
  });
}

/** Converts a playback time between two time scales of the same segments. */
export function rescaled(time: number, from: TimeScale, to: TimeScale): number {
  if (time >= lengthOf(from)) return lengthOf(to);
  const segment = segmentAt(from, time);
  const { starts, lasts } = to[from.indexOf(segment)] ?? segment;
  return starts + lasts * clampedRatio(time - segment.starts, segment.lasts);
}
