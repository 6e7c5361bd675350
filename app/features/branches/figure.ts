/** The picture of two futures at one width: for the page, and with its headline for a file. */
import type { Both, Micros } from "../../../engine/index.ts";
import type { Fork } from "../../../engine/replay.ts";
import { linearAxis } from "../../shared/draw/lanes.ts";
import { joined, type Shapes, tag } from "../../shared/draw/svg.ts";
import { drawPlayhead } from "../export/draw/lanes.ts";
import { type Looks, penOf, sheet } from "../export/draw/pen.ts";
import { text } from "../export/draw/text.ts";
import { differenceOf } from "./difference.ts";
import { drawEnds, ENDS_HEIGHT, WIDE_MIN } from "./draw-ends.ts";
import { drawForkedLanes, lanesHeight } from "./draw-lanes.ts";
import { forkedLanes } from "./forked-lanes.ts";
import type { Words } from "./words.ts";

export type Study = ReturnType<typeof studyOf>;

export function studyOf(fork: Fork, words: Words) {
  const lanes = forkedLanes(fork, words);
  // A film rounds up: the look before is the last at which both are known to agree.
  const first = Math.min(fork.partsAt ?? fork.to, ...lanes.flatMap(({ forksAt }) => forksAt ?? []));
  return {
    fork,
    words,
    lanes,
    difference: differenceOf(fork, words),
    sameUntil: Math.max(fork.from, Math.floor((first - 1) / fork.grain) * fork.grain),
  };
}

const moved = (x: number, y: number, shapes: Shapes): string => tag("g", { transform: `translate(${x} ${y})` }, shapes);

export function figureOf(study: Study, names: Both<string>, theme: Looks["theme"], width: number) {
  const { fork, lanes, difference, words } = study;
  const pen = penOf({ lang: words.lang, theme });
  const margins = { left: lanes.some(({ name }) => name.length > 2) ? 64 : 42, right: width >= WIDE_MIN ? 140 : 6 };
  const axis = linearAxis(fork, margins.left, width - margins.left - margins.right);
  const height = lanesHeight(lanes);
  const bands = joined(drawForkedLanes(pen, lanes, names, axis, margins.right));
  const ends = (at: Micros): Shapes => drawEnds(pen, { ...study, names }, at, width);
  const timed = (at: Micros): Shapes => [bands, drawPlayhead(pen, axis.xOf(at), { y: 4, height: height - 26 })];
  return {
    margins,
    ends: (at: Micros) => sheet(pen, width, ENDS_HEIGHT, "", ends(at)),
    lanes: (at: Micros) => sheet(pen, width, height, "", timed(at)),
    whole: (at: Micros) =>
      sheet(pen, width + 48, ENDS_HEIGHT + height + 116, difference.headline, [
        text(difference.headline, 24, 34, { size: 26, bold: true, fill: pen.ink, room: width }),
        text(difference.count, 24, 64, { size: 14, fill: pen["ink-2"], room: width }),
        moved(24, 84, ends(at)),
        moved(24, 100 + ENDS_HEIGHT, timed(at)),
      ]),
  };
}
