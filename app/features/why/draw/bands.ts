/** Draws the bands along the diagram's lanes. A band narrower than a pixel is widened, so it shows at every zoom. */
import { type ChartInterval, intersects } from "../../../../engine/api/explain.ts";
import type { Micros } from "../../../../engine/index.ts";
import type { Rect } from "../../../shared/draw/svg.ts";
import { BAND_LOOKS } from "../../../shared/draw/band-kinds.ts";
import type { Ribbon } from "../ribbons.ts";
import { type DrawContext, isFree } from "./context.ts";
import { segment } from "./renderer.ts";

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

const DASHES = { dashed: [4, 3], dotted: [2, 4] };

/** Where a band's label goes: 0 is inside a box, and a negative number is above the lane's line. */
const sideOf = ({ kind }: Ribbon): number => (BAND_LOOKS[kind].fill ? 0 : BAND_LOOKS[kind].above ? -1 : -0.5);

export function drawBand(ctx: DrawContext, { ribbon, left, right }: Placed): void {
  const { gfx, colors, band } = ctx;
  const [y, { edge, fill, line, sign }] = [ctx.y(ribbon.lane), BAND_LOOKS[ribbon.kind]];
  const level = y + Math.trunc(sideOf(ribbon)) * (band / 2 + 3);
  ctx.targets.push({ from: [left, level], to: [line === "none" ? left : right, level], event: ribbon.began, rank: 3 });
  if (fill !== undefined) return drawBar(ctx, ribbon, { x: left, y: y - band / 2, width: right - left, height: band });
  if (line !== "none") {
    segment(gfx, [left, level], [right, level], { stroke: colors.paper, width: 3 });
    segment(gfx, [left, level], [right, level], {
      stroke: colors[edge],
      width: 2,
      ...(line && { dash: DASHES[line] }),
    });
  }
  if (sign === "cross") gfx.shape(CROSS, [left, y], 1, { stroke: colors.danger, width: 2.5 });
  else if (sign !== undefined) gfx.box({ x: left - 1, y: y - 5, width: 2, height: 10 }, { fill: colors[edge] });
}

/** A holder's box has no fill here, because the wedge of its lease shows through. */
export function drawBar({ gfx, colors }: DrawContext, { kind }: Ribbon, box: Rect): void {
  const { edge, fill = "paper", line } = BAND_LOOKS[kind];
  const stroke = colors[edge];
  if (box.width < 6) return gfx.boxes([box], { fill: stroke });
  const wash = fill !== "hatching" && kind !== "holder" && { fill: colors[fill] };
  gfx.box(box, { stroke, width: 1.5, ...wash, ...(line === "dashed" && { dash: DASHES.dashed }) }, 4);
  if (fill !== "hatching") return;
  gfx.clipped(box, () => {
    for (let x = box.x - box.height; x < box.x + box.width; x += 8)
      segment(gfx, [x, box.y + box.height], [x + box.height, box.y], { stroke, alpha: 0.3 });
  });
}

/** Puts the label at the first free position in the band, or beside the band if the causal chain covers it. */
export function labelBand(ctx: DrawContext, { ribbon, left, right }: Placed, highlighted: readonly Rect[]): void {
  const { gfx, colors, band, plot, pitch, taken } = ctx;
  const side = sideOf(ribbon);
  const [start, end] = [Math.max(left, plot.x) + (side === 0 ? 2 : 7), Math.min(right, plot.x + plot.width)];
  if (band < 12 || end - start < 30 || (side !== 0 && pitch < 36)) return;
  const fill = colors[BAND_LOOKS[ribbon.kind].edge === "danger" ? "danger" : side === 0 ? "ink" : "ink-2"];
  const [text, type] = [ribbon.label, { fill, size: band < 20 ? 11 : 13, bold: side === 0 }];
  for (const level of side === 0 && pitch >= 36 ? [0, -1, 1] : [side]) {
    const [y, width] = [ctx.y(ribbon.lane) + level * (band / 2 + 12), gfx.measure(text, type) + 6];
    for (let x = start; x + width <= end; x += 12) {
      const box = { x, y: y - 6, width, height: 12 };
      if (!isFree(box, taken) || !isFree(box, highlighted)) continue;
      taken.push(box);
      if (level !== 0) gfx.box({ ...box, y: y - 8, height: 16 }, { fill: colors.paper, alpha: 0.9 }, 4);
      return gfx.text(text, [x + 3, y], type);
    }
  }
}

/** Erases the lane's line inside an outlined band, whose fill shows the actual lease. */
export function clearBand(
  { gfx, colors, y, band }: DrawContext,
  { ribbon: { kind, lane }, left, right }: Placed,
): void {
  if (BAND_LOOKS[kind].fill !== undefined)
    gfx.boxes([{ x: left, y: y(lane) - band / 2, width: right - left, height: band }], { fill: colors.paper });
}
