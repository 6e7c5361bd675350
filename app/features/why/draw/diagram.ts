/** The whole drawing, from the back to the front. */
import { covers } from "../../../../engine/explain.ts";
import type { Box } from "../../../shared/draw/svg.ts";
import type { Palette } from "../../../shared/ui/palette.ts";
import { drawChain, drawSteps } from "./answer.ts";
import { clearBand, drawBand, nameBand, type Placed, placeRibbons } from "./bands.ts";
import { drawEntries, drawLogs, drawNames } from "./margins.ts";
import { drawMessages, wayOf } from "./messages.ts";
import { around, disc, type Pen } from "./pen.ts";
import { drawOverview, drawRuler } from "./rulers.ts";
import { pointOf, type Scene, type Sheet, sheetOf, within } from "./sheet.ts";
import { drawGrants, drawSyncs, drawTimers } from "./wedges.ts";

export function drawDiagram(scene: Scene, pen: Pen, ink: Palette, frame: Box): Sheet {
  const sheet = sheetOf(scene, pen, ink, frame);
  drawRuler(sheet);
  drawOverview(sheet);
  drawNames(sheet);
  if (sheet.hasLogs) drawLogs(sheet);
  pen.clipped(sheet.plot, () => drawLanes(sheet));
  return sheet;
}

function drawLanes(sheet: Sheet): void {
  const { pen, ink, plot, lanes, answer, shown, band, y } = sheet;
  const [start, end] = [within(sheet, 0), within(sheet, Infinity)];
  const lineOf = (lane: number): Box => ({ x: start, y: y(lane) - 0.5, width: end - start, height: 1 });
  pen.boxes(lanes.map(lineOf), { fill: ink["line-strong"] });
  const folded = sheet.reader.chart.lanes.flatMap(({ used }, lane) => (used && !lanes.includes(lane) ? [lane] : []));
  pen.boxes(folded.map(lineOf), { fill: ink.line, alpha: 0.6 });
  drawTimers(sheet);
  drawMessages(sheet);
  const ribbons = placeRibbons(sheet.ribbons, shown, (at) => within(sheet, at)).filter(({ ribbon }) =>
    lanes.includes(ribbon.lane),
  );
  for (const placed of ribbons) clearBand(sheet, placed);
  drawGrants(sheet);
  for (const placed of ribbons) drawBand(sheet, placed);
  drawSyncs(sheet);
  drawNotes(sheet, ribbons);
  pen.boxes([{ ...plot, x: within(sheet, sheet.now) - 0.75, width: 1.5 }], { fill: ink.accent });
  const lit = answer?.chains.flatMap((chain) => drawChain(sheet, chain)) ?? [];
  sheet.taken.push(...(answer?.steps.map((step) => around(pointOf(sheet, step), 8)) ?? []));
  if (sheet.showsEntries) drawEntries(sheet);
  for (const placed of ribbons) nameBand(sheet, placed, lit);
  const bars = ribbons
    .filter(({ left, right }) => right - left > 12)
    .map(({ ribbon, left, right }) => around([(left + right) / 2, y(ribbon.lane)], right - left, band));
  drawSteps(sheet, [...lit, ...bars]);
  drawPicked(sheet);
}

/** A dot for each thing that was told, while there is room for them. */
function drawNotes(sheet: Sheet, ribbons: readonly Placed[]): void {
  const { reader, shown, plot, pen, ink, answer } = sheet;
  const notes = reader.notesIn(shown.from, shown.to);
  if (notes.length * 6 > plot.width) return;
  for (const { at, process, event, means } of notes) {
    const lane = reader.laneOf(process);
    if (lane < 0 || means === "quiet") continue;
    const point = pointOf(sheet, { at, lane });
    const isBare = !ribbons.some(({ ribbon }) => ribbon.lane === lane && covers(ribbon, at));
    if (answer === null && isBare) disc(pen, point, 2, { fill: ink["ink-2"] });
    sheet.targets.push({ from: point, to: point, event, rank: 0 });
  }
}

function drawPicked(sheet: Sheet): void {
  const { reader, picked, pen, ink } = sheet;
  if (!reader.has(picked)) return;
  const [message, paint] = [reader.messageOf(picked), { stroke: ink.accent, width: 2.5 }];
  if (message !== undefined) pen.line(Object.values(wayOf(sheet, message)), paint);
  disc(pen, pointOf(sheet, reader.spot(picked)), 8, paint);
}
