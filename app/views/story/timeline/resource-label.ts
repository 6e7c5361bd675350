/** The resource has no short name, so its lane takes the label that an author has given it. */
import type { CSSProperties } from "react";
import type { PartLabels } from "../../../../engine/api/replay.ts";
import { widthInLetters } from "../../../shared/width-in-letters.ts";
import type { TimelineLane } from "../../stage/timeline/lanes.ts";

/** The margin has room for the other lanes' names too. A label that is wider than the most is cut short. */
const LETTERS = { least: 6, most: 14 };
/** The width of a bold letter in a wide font, in em. */
const LETTER = 0.66;

export const withResourceLabel = (lanes: readonly TimelineLane[], labels: PartLabels = {}): TimelineLane[] =>
  lanes.map((lane) => (lane.of === "file" && labels["file"] ? { ...lane, name: labels["file"] } : lane));

/** The width that the lanes' names need, in em. It is 0 unless one of these lanes has the label. */
export function labelWidth(lanes: readonly TimelineLane[], labels: PartLabels = {}): number {
  const label = lanes.some(({ of }) => of === "file") && labels["file"];
  return label ? LETTER * Math.min(LETTERS.most, Math.max(LETTERS.least, widthInLetters(label))) : 0;
}

/** Sets `--label-room` for the element whose left margin holds the lanes' names. */
export function labelRoom(lanes: readonly TimelineLane[], labels: PartLabels | undefined): CSSProperties {
  const width = labelWidth(lanes, labels);
  return width === 0 ? {} : { "--label-room": `calc(${width} * max(var(--type-min, 0px), 0.8125rem) + 0.45rem)` };
}
