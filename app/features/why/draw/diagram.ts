/** Draws the whole space-time diagram, from back to front. */
import { covers } from "../../../../engine/api/explain.ts";
import type { Rect } from "../../../shared/draw/svg.ts";
import type { Palette } from "../../../shared/ui/palette.ts";
import { drawChain, drawSteps } from "./answer.ts";
import { clearBand, drawBand, labelBand, type Placed, placeRibbons } from "./bands.ts";
import { drawEntries, drawLogs, drawNames } from "./margins.ts";
import { drawMessages, endpointsOf } from "./messages.ts";
import { boxAt, disc, type Renderer } from "./renderer.ts";
import { drawOverview, drawTimeAxis } from "./time-axis.ts";
import { pointOf, type DiagramInput, type DrawContext, drawContextOf, clampedX } from "./context.ts";
import { drawGrants, drawSyncs, drawTimers } from "./wedges.ts";

export function drawDiagram(scene: DiagramInput, gfx: Renderer, colors: Palette, frame: Rect): DrawContext {
  const ctx = drawContextOf(scene, gfx, colors, frame);
  drawTimeAxis(ctx);
  drawOverview(ctx);
  drawNames(ctx);
  if (ctx.hasLogs) drawLogs(ctx);
  gfx.clipped(ctx.plot, () => drawLanes(ctx));
  return ctx;
}

function drawLanes(ctx: DrawContext): void {
  const { gfx, colors, plot, lanes, answer, shown, band, y } = ctx;
  const [start, end] = [clampedX(ctx, 0), clampedX(ctx, Infinity)];
  const lineOf = (lane: number): Rect => ({ x: start, y: y(lane) - 0.5, width: end - start, height: 1 });
  gfx.boxes(lanes.map(lineOf), { fill: colors["line-strong"] });
  const folded = ctx.reader.chart.lanes.flatMap(({ used }, lane) => (used && !lanes.includes(lane) ? [lane] : []));
  gfx.boxes(folded.map(lineOf), { fill: colors.line, alpha: 0.6 });
  drawTimers(ctx);
  drawMessages(ctx);
  const ribbons = placeRibbons(ctx.ribbons, shown, (at) => clampedX(ctx, at)).filter(({ ribbon }) =>
    lanes.includes(ribbon.lane),
  );
  for (const placed of ribbons) clearBand(ctx, placed);
  drawGrants(ctx);
  for (const placed of ribbons) drawBand(ctx, placed);
  drawSyncs(ctx);
  drawNotes(ctx, ribbons);
  gfx.boxes([{ ...plot, x: clampedX(ctx, ctx.now) - 0.75, width: 1.5 }], { fill: colors.accent });
  const highlighted = answer?.chains.flatMap((chain) => drawChain(ctx, chain)) ?? [];
  ctx.taken.push(...(answer?.steps.map((step) => boxAt(pointOf(ctx, step), 8)) ?? []));
  if (ctx.showsEntries) drawEntries(ctx);
  for (const placed of ribbons) labelBand(ctx, placed, highlighted);
  const bars = ribbons
    .filter(({ left, right }) => right - left > 12)
    .map(({ ribbon, left, right }) => boxAt([(left + right) / 2, y(ribbon.lane)], right - left, band));
  drawSteps(ctx, [...highlighted, ...bars]);
  drawPicked(ctx);
}

/** Draws a dot for each note, if there is room for all of them. */
function drawNotes(ctx: DrawContext, ribbons: readonly Placed[]): void {
  const { reader, shown, plot, gfx, colors, answer } = ctx;
  const notes = reader.notesIn(shown.from, shown.to);
  if (notes.length * 6 > plot.width) return;
  for (const { at, process, event, means } of notes) {
    const lane = reader.laneOf(process);
    if (lane < 0 || means === "quiet") continue;
    const point = pointOf(ctx, { at, lane });
    const isBare = !ribbons.some(({ ribbon }) => ribbon.lane === lane && covers(ribbon, at));
    if (answer === null && isBare) disc(gfx, point, 2, { fill: colors["ink-2"] });
    ctx.targets.push({ from: point, to: point, event, rank: 0 });
  }
}

function drawPicked(ctx: DrawContext): void {
  const { reader, picked, gfx, colors } = ctx;
  if (!reader.has(picked)) return;
  const [message, paint] = [reader.messageOf(picked), { stroke: colors.accent, width: 2.5 }];
  if (message !== undefined) gfx.line(Object.values(endpointsOf(ctx, message)), paint);
  disc(gfx, pointOf(ctx, reader.spot(picked)), 8, paint);
}
