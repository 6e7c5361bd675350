/** Width is watching time. */
import type { Micros } from "../../../../engine/index.ts";
import { lengthOf, type Ruler, type Span, watchedAt } from "../../../../engine/replay.ts";

/** In hundredths of the timeline's width. */
export function across(ruler: Ruler, at: Micros): number {
  return (100 * watchedAt(ruler, at)) / lengthOf(ruler);
}

export function placed(ruler: Ruler, { from, to }: Span): { readonly left: string; readonly width: string } {
  return { left: `${across(ruler, from)}%`, width: `${across(ruler, to) - across(ruler, from)}%` };
}
