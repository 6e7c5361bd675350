/** Builds the SVG images of a branch comparison: two for the page, and one with a headline for export. */
import type { Both, Micros } from "../../../engine/index.ts";
import type { ForkComparison } from "../../../engine/api/replay.ts";
import { linearAxis } from "../../shared/draw/lanes.ts";
import { toMarkup, type Shapes, tag } from "../../shared/draw/svg.ts";
import { drawPlayhead } from "../../views/image/lanes.ts";
import { type Appearance, drawStyleOf, svgDocument } from "../../views/image/style.ts";
import { text } from "../../views/image/text.ts";
import { differenceOf } from "./difference.ts";
import { drawForkDiagram, DIAGRAM_HEIGHT, WIDE_MIN } from "./draw-fork-diagram.ts";
import { drawForkedLanes, lanesHeight } from "./draw-lanes.ts";
import { forkedLanes } from "./forked-lanes.ts";
import type { BranchStrings } from "./messages.ts";

export type ComparisonData = ReturnType<typeof comparisonOf>;

export function comparisonOf(fork: ForkComparison, strings: BranchStrings) {
  const lanes = forkedLanes(fork, strings);
  // Replay times are rounded up, so the previous sample is the last at which both branches are known to agree.
  const first = Math.min(fork.divergesAt ?? fork.to, ...lanes.flatMap(({ forksAt }) => forksAt ?? []));
  return {
    fork,
    strings,
    lanes,
    difference: differenceOf(fork, strings),
    sameUntil: Math.max(fork.from, Math.floor((first - 1) / fork.grain) * fork.grain),
  };
}

const shift = (x: number, y: number, shapes: Shapes): string => tag("g", { transform: `translate(${x} ${y})` }, shapes);

export function comparisonImages(
  comparison: ComparisonData,
  names: Both<string>,
  theme: Appearance["theme"],
  width: number,
) {
  const { fork, lanes, difference, strings } = comparison;
  const style = drawStyleOf({ lang: strings.lang, theme });
  const hasLongNames = fork.replays[0].account.topology !== undefined;
  const margins = {
    left: hasLongNames ? 104 : lanes.some(({ name }) => name.length > 2) ? 64 : 42,
    right: width >= WIDE_MIN ? 140 : 6,
  };
  const axis = linearAxis(fork, margins.left, width - margins.left - margins.right);
  const height = lanesHeight(lanes);
  const bands = toMarkup(drawForkedLanes(style, lanes, names, axis, margins.right));
  const diagram = (at: Micros): Shapes => drawForkDiagram(style, { ...comparison, names }, at, width);
  const timed = (at: Micros): Shapes => [bands, drawPlayhead(style, axis.xOf(at), { y: 4, height: height - 26 })];
  return {
    margins,
    diagram: (at: Micros) => svgDocument(style, width, DIAGRAM_HEIGHT, "", diagram(at)),
    lanes: (at: Micros) => svgDocument(style, width, height, "", timed(at)),
    whole: (at: Micros) =>
      svgDocument(style, width + 48, DIAGRAM_HEIGHT + height + 116, difference.headline, [
        text(difference.headline, 24, 34, { size: 26, bold: true, fill: style.ink, room: width }),
        text(difference.count, 24, 64, { size: 14, fill: style["ink-2"], room: width }),
        shift(24, 84, diagram(at)),
        shift(24, 100 + DIAGRAM_HEIGHT, timed(at)),
      ]),
  };
}
