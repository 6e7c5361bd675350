/** Draws the bands along the diagram's lanes. A band narrower than a pixel is widened, so it shows at every zoom. */
import { cross } from "d3-array";
import { type ChartInterval, intersects } from "../../../../engine/explain.ts";
import type { Micros } from "../../../../engine/index.ts";
import type { Rect } from "../../../shared/draw/svg.ts";
import type { ColorToken } from "../../../shared/styles/color-tokens.ts";
import type { Ribbon } from "../ribbons.ts";
import { type DrawContext, isFree } from "./context.ts";
import { type Paint, segment } from "./renderer.ts";

export interface Placed {
  readonly ribbon: Ribbon;
  readonly left: number;
  readonly right: number;
}

const BAND_WIDTH_MIN = 2;
const CROSS = "M-6-6 6 6M6-6-6 6";

/** Places the visible bands. If several of one kind share the same pixels, only the first is kept. */
export function placeRibbons(ribbons: readonly Ribbon[], shown: ChartInterval, x: (at: Micros) => number): Placed[] {
  const reached: Partial<Record<Ribbon["kind"], number[]>> = {};
  const placed: Placed[] = [];
  for (const ribbon of ribbons) {
    if (!intersects(ribbon, shown)) continue;
    const [left, end, ends] = [x(ribbon.from), x(ribbon.to), (reached[ribbon.kind] ??= [])];
    if (end - left < BAND_WIDTH_MIN && left < (ends[ribbon.lane] ?? -Infinity)) continue;
    const right = Math.max(end, left + BAND_WIDTH_MIN);
    ends[ribbon.lane] = right;
    placed.push({ ribbon, left, right });
  }
  return placed;
}

/** Each kind's colour, and the position of its label: 0 is inside the band, negative above and positive below. */
const BAND_STYLES: Readonly<Record<Ribbon["kind"], readonly [ColorToken, side: number]>> = {
  leads: ["on-term", 0],
  primary: ["on-term", 0],
  asks: ["asking", 0],
  believes: ["ink", 0],
  lease: ["ink", 0],
  wrong: ["danger", 0],
  down: ["ink-3", -0.5],
  waits: ["ink-2", -0.5],
  paused: ["ink-2", -1],
  cut: ["danger", 1],
  written: ["accent", -0.5],
  overwritten: ["danger", -0.5],
  refused: ["keeping", 0.6],
};

export function drawBand(ctx: DrawContext, { ribbon, left, right }: Placed): void {
  const { gfx, colors, band } = ctx;
  const [y, [token, side]] = [ctx.y(ribbon.lane), BAND_STYLES[ribbon.kind]];
  const level = y + Math.trunc(side) * (band / 2 + 3);
  const rule = (paint: Paint): void => segment(gfx, [left, level], [right, level], { stroke: colors[token], ...paint });
  ctx.targets.push({
    from: [left, level],
    to: [ribbon.kind === "refused" ? left : right, level],
    event: ribbon.began,
    rank: 3,
  });
  switch (ribbon.kind) {
    case "down":
      rule({ stroke: colors.paper, width: 3 });
      rule({ dash: [2, 5] });
      return gfx.shape(CROSS, [left, y], 1, { stroke: colors.danger, width: 2.5 });
    case "paused":
    case "waits":
      return rule({ dash: [2, 4], width: 2 });
    case "cut":
      return rule({ dash: [7, 4], width: 1.5 });
    case "written":
    case "overwritten":
      gfx.box({ x: left - 1, y: y - 5, width: 2, height: 10 }, { fill: colors[token] });
      return rule({ width: 3 });
    case "refused":
      return gfx.shape(CROSS, [left, y], 0.9, { stroke: colors[token], width: 2.5 });
    default:
      drawBar(ctx, ribbon, { x: left, y: y - band / 2, width: right - left, height: band });
  }
}

export function drawBar({ gfx, colors }: DrawContext, { kind, term = 1 }: Ribbon, box: Rect): void {
  const leads = kind === "leads" || kind === "primary";
  const colour = leads
    ? colors.series(term)
    : colors[kind === "asks" ? "asking" : kind === "wrong" ? "danger" : "keeping"];
  // In forced-colours mode a term has no colour, so it needs an outline.
  const stroke = colour === colors.paper ? colors.ink : colour;
  if (box.width < 6) return gfx.boxes([box], { fill: stroke });
  if (leads) return gfx.box(box, { fill: colour, stroke }, 4);
  if (kind === "asks") return gfx.box(box, { fill: colors["asking-wash"], stroke, dash: [4, 3] }, 4);
  gfx.box(box, { stroke, width: 1.5 }, 4);
  if (kind !== "wrong") return;
  gfx.clipped(box, () => {
    for (let x = box.x - box.height; x < box.x + box.width; x += 8)
      segment(gfx, [x, box.y + box.height], [x + box.height, box.y], { stroke, alpha: 0.3 });
  });
}

/** Puts the label at the first free position in the band, or beside the band if the causal chain covers it. */
export function labelBand(ctx: DrawContext, { ribbon, left, right }: Placed, highlighted: readonly Rect[]): void {
  const { gfx, colors, band, plot, pitch, taken } = ctx;
  const [token, side] = BAND_STYLES[ribbon.kind];
  const [start, end] = [Math.max(left, plot.x) + (side === 0 ? 2 : 7), Math.min(right, plot.x + plot.width)];
  if (band < 12 || end - start < 30 || (side !== 0 && pitch < 36)) return;
  const type = { fill: colors[token], size: band < 20 ? 11 : 13, bold: side === 0 || ribbon.kind === "overwritten" };
  const levels = side === 0 && ribbon.kind !== "lease" && pitch >= 36 ? [0, -1, 1] : [side];
  for (const [text, level] of cross(namesOf(ctx, ribbon), levels)) {
    const [y, width] = [ctx.y(ribbon.lane) + level * (band / 2 + 12), gfx.measure(text, type) + 6];
    for (let x = start; x + width <= end; x += 12) {
      const box = { x, y: y - 6, width, height: 12 };
      if (!isFree(box, taken) || !isFree(box, highlighted)) continue;
      taken.push(box);
      if (level !== 0) gfx.box({ ...box, y: y - 8, height: 16 }, { fill: colors.paper, alpha: 0.9 }, 4);
      return gfx.text(text, [x + 3, y], level !== 0 && token === "on-term" ? { ...type, fill: colors.ink } : type);
    }
  }
}

function namesOf({ narrator: { strings } }: DrawContext, { kind, label, term = 0 }: Ribbon): string[] {
  if (kind === "leads") return [label, strings.term(term)];
  return kind in strings.short ? [label, strings.short[kind as keyof typeof strings.short]] : [label];
}

/** Erases the lane's line inside an outlined band, whose fill shows the actual lease. */
export function clearBand(
  { gfx, colors, y, band }: DrawContext,
  { ribbon: { kind, lane }, left, right }: Placed,
): void {
  if (kind === "believes" || kind === "wrong" || kind === "lease")
    gfx.boxes([{ x: left, y: y(lane) - band / 2, width: right - left, height: band }], { fill: colors.paper });
}
