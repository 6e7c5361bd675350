import { CLEARANCE, type Measures, measuresFor } from "../../../views/live/stack/picture/measures.ts";
import type { Room } from "../../../views/stage/stack/picture/layout.ts";

/** The header's heights in `header.css`, and the padding of a roomy picture in `view.module.css`. */
const HEADER = { wide: 52, narrow: 44 };
const NARROW_BELOW = 896;
const ROOMY_PADDING = 12;

interface Place {
  readonly measures: Measures;
  /** The space above the headline. */
  readonly padding: number;
  readonly room: Room;
}

/** Where the live picture will stand in a window of this size. Sizes are in pixels at a root font of 16 px. */
export function placeIn({ width, height }: Room): Place {
  const main = height - (width < NARROW_BELOW ? HEADER.narrow : HEADER.wide);
  const measures = measuresFor({ width, height: main });
  const { kind, margin, head, bar } = measures;
  const padding = kind === "roomy" ? ROOMY_PADDING : 0;
  return { measures, padding, room: { width: width - 2 * margin, height: main - padding - head - bar - CLEARANCE } };
}
