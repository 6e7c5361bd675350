/** The timeline's axis, and the thinning of bands that it cannot tell apart. */
import { type Micros, SECOND } from "../../../../engine/index.ts";
import { BAND_LOOKS } from "../../../shared/draw/band-kinds.ts";
import type { LaneBand } from "../../../shared/draw/lanes.ts";
import { roundUp, ticksApart } from "../../../shared/ui/ticks.ts";
import type { TimelineLane } from "../../stage/timeline/lanes.ts";

/** The smallest round span that covers `head` with a margin. It stays fixed during playback, then about doubles. */
export function spanFor(head: Micros): Micros {
  return roundUp(Math.max(head * 1.04, 2 * SECOND));
}

export function ticksFor(span: Micros, width: number, apart: number): readonly Micros[] {
  return ticksApart(0, span, span / Math.max(1, Math.floor(width / apart)));
}

/** A lane is dense if it has more than one band for each stretch of this many pixels. */
const PIXELS_PER_BAND = 16;
/** A band that is narrower than this, in pixels, has no room for a label or a lease's level. */
const NARROW = 24;

/**
 * A long run has a thousand bands, and elements for all of them would take more memory than the simulation. In a dense
 * lane, the narrow bands therefore become stripes. Marks keep their signs, but only one of a kind on each pixel.
 */
export function thinned(
  bands: readonly LaneBand[],
  x: (at: Micros) => number,
  width: number,
): Pick<TimelineLane, "bands" | "stripes"> {
  const isDense = bands.length * PIXELS_PER_BAND > width;
  const drawn = new Map<string, LaneBand>();
  const stripes: LaneBand[] = [];
  for (const band of bands) {
    const left = x(band.from);
    if (isDense && x(band.to) - left < NARROW && BAND_LOOKS[band.kind].sign === undefined) stripes.push(band);
    else drawn.set(`${band.kind} ${Math.round(left)}`, band);
  }
  return { bands: [...drawn.values()], stripes };
}
