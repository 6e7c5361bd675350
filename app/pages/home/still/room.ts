import { CLEARANCE, type Measures, measuresFor } from "../../../views/live/stack/frame/measures.ts";
import type { Room } from "../../../views/picture/scene/layout.ts";

/** The header's heights in `header.css`, and the padding of a roomy picture in `view.module.css`. */
const HEADER = { wide: 52, narrow: 44 };
const NARROW_BELOW = 896;
const ROOMY_PADDING = 12;

/** The large screens of `frame.module.css`, on which the page has a larger root font. */
const LARGE = { width: 1_696, height: 896, zoom: 1.25 };

/** The size of a window in the page's own pixels, in which all other sizes here are given. */
export function zoomed(window: Room): Room {
  const { width, height } = window;
  const isLarge = width >= LARGE.width && height >= LARGE.height;
  return isLarge ? { width: Math.round(width / LARGE.zoom), height: Math.round(height / LARGE.zoom) } : window;
}

interface Place {
  readonly isNarrow: boolean;
  readonly measures: Measures;
  /** All that is under the header. */
  readonly frame: Room;
  readonly room: Room;
}

/** Where the live picture will stand in a window of this size. */
export function placeIn({ width, height }: Room): Place {
  const isNarrow = width < NARROW_BELOW;
  const frame = { width, height: height - (isNarrow ? HEADER.narrow : HEADER.wide) };
  const measures = measuresFor(frame);
  const { kind, margin, head, bar } = measures;
  const padding = kind === "roomy" ? ROOMY_PADDING : 0;
  const room = { width: width - 2 * margin, height: frame.height - padding - head - bar - CLEARANCE };
  return { isNarrow, measures, frame, room };
}
