/** Places the bands and stalls of one row, with labels that do not overlap. */
import { layoutLane, type TimeAxis } from "../../../shared/draw/lanes.ts";
import type { Band } from "./bar-bands.ts";

/** A run may go on for hours. So bands that are narrower than this many pixels share one element, and have no label. */
export const SLIVER_BELOW = 16;

export interface Labeller {
  /** Chooses the wording that fits a band. */
  readonly nameOf: (wordings: Band["wordings"], left: number, width: number) => string | undefined;
  /** The pixels that a label takes, with its margins. */
  readonly widthOf: (label: string) => number;
}

interface LabelledBand {
  readonly band: Band;
  readonly x: number;
  readonly width: number;
  readonly label: string | undefined;
  /** The label's distance from the band's left edge. */
  readonly indent: number;
}

/** A band's label keeps its place at the band's start. A stall's takes the first room that those leave. */
export function layoutRow(
  bands: readonly Band[],
  stalls: readonly Band[],
  axis: TimeAxis,
  { nameOf, widthOf }: Labeller,
): LabelledBand[] {
  const named = layoutLane(bands, axis, 3).map(({ band, x, width }) => {
    const label = width < SLIVER_BELOW ? undefined : nameOf(band.wordings, x, width);
    return { band, x, width, label, indent: 0 };
  });
  const taken = named
    .flatMap(({ x, label }) => (label ? { left: x, right: x + widthOf(label) } : []))
    .sort((a, b) => a.left - b.left);
  const marks = layoutLane(stalls, axis, 3).map(({ band, x, width }) => {
    const end = x + width;
    let [left, label] = [x, undefined as string | undefined];
    for (const next of width < SLIVER_BELOW ? [] : [...taken, { left: end, right: end }]) {
      const room = Math.min(end, next.left) - left;
      label = room > 0 ? nameOf(band.wordings, left, room) : undefined;
      if (label) break;
      left = Math.max(left, next.right);
    }
    return { band, x, width, label, indent: left - x };
  });
  return [...named, ...marks];
}
