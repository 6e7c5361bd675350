/** Width is watching time. */
import type { Micros } from "../../../../engine/index.ts";
import { lengthOf, type TimeScale, type Span, playbackTimeAt } from "../../../../engine/replay.ts";

/** In hundredths of the timeline's width. */
export function across(timeScale: TimeScale, at: Micros): number {
  return (100 * playbackTimeAt(timeScale, at)) / lengthOf(timeScale);
}

export function placed(timeScale: TimeScale, { from, to }: Span): { readonly left: string; readonly width: string } {
  return { left: `${across(timeScale, from)}%`, width: `${across(timeScale, to) - across(timeScale, from)}%` };
}
