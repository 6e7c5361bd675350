/** Bands stay at every zoom: one that is narrower than a pixel is drawn wider. */
import { cross } from "d3-array";
import { meet, type Stretch } from "../../../../engine/explain.ts";
import type { Micros } from "../../../../engine/index.ts";
import type { Box } from "../../../shared/draw/svg.ts";
import type { Token } from "../../../shared/ui/palette.ts";
import type { Ribbon } from "../ribbons.ts";
import type { Paint } from "./pen.ts";
import { isFree, type Sheet } from "./sheet.ts";

export interface Placed {
  readonly ribbon: Ribbon;
  readonly left: number;
  readonly right: number;
}

const NARROWEST = 2;
const CROSS = "M-6-6 6 6M6-6-6 6";

/** Those in sight; of several of a kind on the same pixels, the first. */
export function placeRibbons(ribbons: readonly Ribbon[], shown: Stretch, x: (at: Micros) => number): Placed[] {
  const reached: Partial<Record<Ribbon["kind"], number[]>> = {};
  const placed: Placed[] = [];
  for (const ribbon of ribbons) {
    if (!meet(ribbon, shown)) continue;
    const [left, end, ends] = [x(ribbon.from), x(ribbon.to), (reached[ribbon.kind] ??= [])];
    if (end - left < NARROWEST && left < (ends[ribbon.lane] ?? -Infinity)) continue;
    const right = Math.max(end, left + NARROWEST);
    ends[ribbon.lane] = right;
    placed.push({ ribbon, left, right });
  }
  return placed;
}

/** The ink of each kind, and where its words stand: in the band, above it or below. */
const LOOKS: Readonly<Record<Ribbon["kind"], readonly [Token, side: number]>> = {
  leads: ["on-term", 0],
  primary: ["on-term", 0],
  asks: ["asking", 0],
  believes: ["ink", 0],
  lease: ["ink", 0],
  wrong: ["harm", 0],
  down: ["ink-3", -0.5],
  waits: ["ink-2", -0.5],
  paused: ["ink-2", -1],
  cut: ["harm", 1],
  written: ["accent", -0.5],
  overwritten: ["harm", -0.5],
  refused: ["keeping", 0.6],
};

export function drawBand(sheet: Sheet, { ribbon, left, right }: Placed): void {
  const { pen, ink, band } = sheet;
  const [y, [token, side]] = [sheet.y(ribbon.lane), LOOKS[ribbon.kind]];
  const level = y + Math.trunc(side) * (band / 2 + 3);
  const rule = (paint: Paint): void =>
    pen.line(
      [
        [left, level],
        [right, level],
      ],
      { stroke: ink[token], ...paint },
    );
  sheet.targets.push({
    from: [left, level],
    to: [ribbon.kind === "refused" ? left : right, level],
    event: ribbon.began,
    rank: 3,
  });
  switch (ribbon.kind) {
    case "down":
      rule({ stroke: ink.paper, width: 3 });
      rule({ dash: [2, 5] });
      return pen.shape(CROSS, [left, y], 1, { stroke: ink.harm, width: 2.5 });
    case "paused":
    case "waits":
      return rule({ dash: [2, 4], width: 2 });
    case "cut":
      return rule({ dash: [7, 4], width: 1.5 });
    case "written":
    case "overwritten":
      pen.box({ x: left - 1, y: y - 5, width: 2, height: 10 }, { fill: ink[token] });
      return rule({ width: 3 });
    case "refused":
      return pen.shape(CROSS, [left, y], 0.9, { stroke: ink[token], width: 2.5 });
    default:
      drawBar(sheet, ribbon, { x: left, y: y - band / 2, width: right - left, height: band });
  }
}

export function drawBar({ pen, ink }: Sheet, { kind, term = 1 }: Ribbon, box: Box): void {
  const leads = kind === "leads" || kind === "primary";
  const colour = leads ? ink.series(term) : ink[kind === "asks" ? "asking" : kind === "wrong" ? "harm" : "keeping"];
  // With forced colours a term has none: then its outline must do.
  const stroke = colour === ink.paper ? ink.ink : colour;
  if (box.width < 6) return pen.boxes([box], { fill: stroke });
  if (leads) return pen.box(box, { fill: colour, stroke }, 4);
  if (kind === "asks") return pen.box(box, { fill: ink["asking-wash"], stroke, dash: [4, 3] }, 4);
  pen.box(box, { stroke, width: 1.5 }, 4);
  if (kind !== "wrong") return;
  pen.clipped(box, () => {
    for (let x = box.x - box.height; x < box.x + box.width; x += 8)
      pen.line(
        [
          [x, box.y + box.height],
          [x + box.height, box.y],
        ],
        { stroke, alpha: 0.3 },
      );
  });
}

/** At the band's start, or at the first free place behind it. Where the lit chain runs all along, beside the band. */
export function nameBand(sheet: Sheet, { ribbon, left, right }: Placed, lit: readonly Box[]): void {
  const { pen, ink, band, plot, pitch, taken } = sheet;
  const [token, side] = LOOKS[ribbon.kind];
  const [start, end] = [Math.max(left, plot.x) + (side === 0 ? 2 : 7), Math.min(right, plot.x + plot.width)];
  if (band < 12 || end - start < 30 || (side !== 0 && pitch < 36)) return;
  const type = { fill: ink[token], size: band < 20 ? 11 : 13, bold: side === 0 || ribbon.kind === "overwritten" };
  const levels = side === 0 && ribbon.kind !== "lease" && pitch >= 36 ? [0, -1, 1] : [side];
  for (const [text, level] of cross(namesOf(sheet, ribbon), levels)) {
    const [y, width] = [sheet.y(ribbon.lane) + level * (band / 2 + 12), pen.measure(text, type) + 6];
    for (let x = start; x + width <= end; x += 12) {
      const box = { x, y: y - 6, width, height: 12 };
      if (!isFree(box, taken) || !isFree(box, lit)) continue;
      taken.push(box);
      if (level !== 0) pen.box({ ...box, y: y - 8, height: 16 }, { fill: ink.paper, alpha: 0.9 }, 4);
      return pen.text(text, [x + 3, y], level !== 0 && token === "on-term" ? { ...type, fill: ink.ink } : type);
    }
  }
}

/** The longest first. */
function namesOf({ voice: { words } }: Sheet, { kind, label, term = 0 }: Ribbon): string[] {
  if (kind === "leads") return [label, words.term(term)];
  return kind in words.short ? [label, words.short[kind as keyof typeof words.short]] : [label];
}

/** An outline is filled by the truth, so the lane's own line must not run through it. */
export function clearBand({ pen, ink, y, band }: Sheet, { ribbon: { kind, lane }, left, right }: Placed): void {
  if (kind === "believes" || kind === "wrong" || kind === "lease")
    pen.boxes([{ x: left, y: y(lane) - band / 2, width: right - left, height: band }], { fill: ink.paper });
}
