/** The timeline's axis, and the thinning of bands that it cannot tell apart. */
import { type Micros, SECOND } from "../../../engine/index.ts";
import type { LaneBand } from "../../shared/draw/lanes.ts";
import { roundUp, ticksApart } from "../../shared/ui/ticks.ts";

/** The smallest round span that covers `head` with a margin. It stays fixed during playback, then about doubles. */
export function spanFor(head: Micros): Micros {
  return roundUp(Math.max(head * 1.04, 2 * SECOND));
}

export function ticksFor(span: Micros, width: number, apart: number): readonly Micros[] {
  return ticksApart(0, span, span / Math.max(1, Math.floor(width / apart)));
}

/** Of the bands of one kind that start on one pixel, keeps only the last. */
export function onePerPixel(bands: readonly LaneBand[], x: (at: Micros) => number): LaneBand[] {
  return [...new Map(bands.map((band) => [`${band.kind} ${Math.round(x(band.from))}`, band])).values()];
}
