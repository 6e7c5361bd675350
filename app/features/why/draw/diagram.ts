/** Draws the whole space-time diagram, from back to front. */
import { covers } from "../../../../engine/explain.ts";
import type { Rect } from "../../../shared/draw/svg.ts";
import type { Palette } from "../../../shared/ui/palette.ts";
import { drawChain, drawSteps } from "./answer.ts";
import { clearBand, drawBand, nameBand, type Placed, placeRibbons } from "./bands.ts";
import { drawEntries, drawLogs, drawNames } from "./margins.ts";
import { drawMessages, endpointsOf } from "./messages.ts";
import { around, disc, type Renderer } from "./pen.ts";
import { drawOverview, drawTimeAxis } from "./rulers.ts";
import { pointOf, type DiagramInput, type DrawContext, drawContextOf, within } from "./sheet.ts";
import { drawGrants, drawSyncs, drawTimers } from "./wedges.ts";

export function drawDiagram(scene: DiagramInput, renderer: Renderer, colors: Palette, frame: Rect): DrawContext {
  const drawing = drawContextOf(scene, renderer, colors, frame);
  drawTimeAxis(drawing);
  drawOverview(drawing);
  drawNames(drawing);
  if (drawing.hasLogs) drawLogs(drawing);
  renderer.clipped(drawing.plot, () => drawLanes(drawing));
  return drawing;
}

function drawLanes(drawing: DrawContext): void {
  const { renderer, colors, plot, lanes, answer, shown, band, y } = drawing;
  const [start, end] = [within(drawing, 0), within(drawing, Infinity)];
  const lineOf = (lane: number): Rect => ({ x: start, y: y(lane) - 0.5, width: end - start, height: 1 });
  renderer.boxes(lanes.map(lineOf), { fill: colors["line-strong"] });
  const folded = drawing.reader.chart.lanes.flatMap(({ used }, lane) => (used && !lanes.includes(lane) ? [lane] : []));
  renderer.boxes(folded.map(lineOf), { fill: colors.line, alpha: 0.6 });
  drawTimers(drawing);
  drawMessages(drawing);
  const ribbons = placeRibbons(drawing.ribbons, shown, (at) => within(drawing, at)).filter(({ ribbon }) =>
    lanes.includes(ribbon.lane),
  );
  for (const placed of ribbons) clearBand(drawing, placed);
  drawGrants(drawing);
  for (const placed of ribbons) drawBand(drawing, placed);
  drawSyncs(drawing);
  drawNotes(drawing, ribbons);
  renderer.boxes([{ ...plot, x: within(drawing, drawing.now) - 0.75, width: 1.5 }], { fill: colors.accent });
  const highlighted = answer?.chains.flatMap((chain) => drawChain(drawing, chain)) ?? [];
  drawing.taken.push(...(answer?.steps.map((step) => around(pointOf(drawing, step), 8)) ?? []));
  if (drawing.showsEntries) drawEntries(drawing);
  for (const placed of ribbons) nameBand(drawing, placed, highlighted);
  const bars = ribbons
    .filter(({ left, right }) => right - left > 12)
    .map(({ ribbon, left, right }) => around([(left + right) / 2, y(ribbon.lane)], right - left, band));
  drawSteps(drawing, [...highlighted, ...bars]);
  drawPicked(drawing);
}

/** Draws a dot for each note, if there is room for all of them. */
function drawNotes(drawing: DrawContext, ribbons: readonly Placed[]): void {
  const { reader, shown, plot, renderer, colors, answer } = drawing;
  const notes = reader.notesIn(shown.from, shown.to);
  if (notes.length * 6 > plot.width) return;
  for (const { at, process, event, means } of notes) {
    const lane = reader.laneOf(process);
    if (lane < 0 || means === "quiet") continue;
    const point = pointOf(drawing, { at, lane });
    const isBare = !ribbons.some(({ ribbon }) => ribbon.lane === lane && covers(ribbon, at));
    if (answer === null && isBare) disc(renderer, point, 2, { fill: colors["ink-2"] });
    drawing.targets.push({ from: point, to: point, event, rank: 0 });
  }
}

function drawPicked(drawing: DrawContext): void {
  const { reader, picked, renderer, colors } = drawing;
  if (!reader.has(picked)) return;
  const [message, paint] = [reader.messageOf(picked), { stroke: colors.accent, width: 2.5 }];
  if (message !== undefined) renderer.line(Object.values(endpointsOf(drawing, message)), paint);
  disc(renderer, pointOf(drawing, reader.spot(picked)), 8, paint);
}
