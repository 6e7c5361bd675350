/** What runs out: election timers and leases, as levels that drain. And fsyncs, which are waited for too. */
import { cell, type Grant, meet, type Stretch } from "../../../../engine/explain.ts";
import type { Micros } from "../../../../engine/index.ts";
import type { Box } from "../../../shared/draw/svg.ts";
import type { Point } from "./pen.ts";
import { label, type Sheet, within } from "./sheet.ts";

/** Narrower ones are left out, in pixels. */
const [TIMER_MIN, SYNC_MIN, TOOTH_MIN] = [14, 1.5, 3];

/** The upper edge of a level above `floor`, as far as it is in sight; it bends where the axis does. */
function edgeOf(
  { axis, shown, reader, x }: Sheet,
  stretch: Stretch,
  floor: number,
  level: (at: Micros) => number,
): Point[] {
  const [from, to] = [Math.max(stretch.from, shown.from), Math.min(stretch.to, shown.to, reader.chart.endsAt)];
  if (from >= to) return [];
  return [from, ...axis.knots.filter((at) => from < at && at < to), to].map((at) => [x(at), floor - level(at)]);
}

function closed(edge: readonly Point[], floor: number): Point[] {
  return [[edge[0]?.[0] ?? 0, floor], ...edge, [edge.at(-1)?.[0] ?? 0, floor]];
}

export function drawWedge(sheet: Sheet, lane: number, stretch: Stretch, firesAt: Micros, isLoud: boolean): void {
  const { pen, ink, y, band } = sheet;
  const edge = edgeOf(sheet, stretch, y(lane), (at) => (0.7 * band * (firesAt - at)) / (firesAt - stretch.from));
  pen.line(closed(edge, y(lane)), isLoud ? { fill: ink.asking, alpha: 0.28 } : { fill: ink.following, alpha: 0.14 });
}

export function drawTimers(sheet: Sheet): void {
  const { reader, shown, x } = sheet;
  const { size, lane, from, to, firesAt } = reader.chart.timers;
  for (let row = 0; row < size && cell(from, row) <= shown.to; row += 1) {
    if (cell(to, row) < shown.from || x(cell(to, row)) - x(cell(from, row)) < TIMER_MIN) continue;
    // One that a heartbeat sets anew while it is nearly full tells nothing.
    if (2 * (cell(to, row) - cell(from, row)) < cell(firesAt, row) - cell(from, row)) continue;
    const ranOut = to[row] === firesAt[row] && cell(to, row) <= reader.chart.endsAt;
    drawWedge(sheet, cell(lane, row), { from: cell(from, row), to: cell(to, row) }, cell(firesAt, row), ranOut);
    const [left, right] = [within(sheet, cell(from, row)) + 10, within(sheet, cell(to, row))];
    const above = sheet.y(cell(lane, row)) - sheet.band + 2;
    if (ranOut && sheet.pitch >= 44)
      label(sheet, [sheet.voice.words.timer], [left, above], right - left, { fill: sheet.ink.asking, size: 11 });
  }
}

export function drawSyncs(sheet: Sheet): void {
  const { reader, shown, x, y, band, pen, ink, answer } = sheet;
  const { size, lane, from, to, began } = reader.chart.syncs;
  const bars: Box[] = [];
  for (let row = 0; row < size && cell(from, row) <= shown.to; row += 1) {
    if (cell(to, row) < shown.from || x(cell(to, row)) - x(cell(from, row)) < SYNC_MIN) continue;
    const [left, right, top] = [
      within(sheet, cell(from, row)),
      within(sheet, cell(to, row)),
      y(cell(lane, row)) + band / 4,
    ];
    bars.push({ x: left, y: top, width: right - left, height: 4 });
    if (right - left > 12 && sheet.pitch >= 44)
      label(sheet, [sheet.voice.words.disk], [(left + right) / 2, top + 13], 60, {
        fill: ink["ink-3"],
        size: 10,
        centred: true,
      });
    sheet.targets.push({ from: [left, top + 2], to: [right, top + 2], event: cell(began, row), rank: 3 });
  }
  pen.boxes(bars, { fill: ink["ink-2"], alpha: answer ? 0.45 : 0.8 });
}

/** The truth, which fills the outline of a belief. Renewals make it a saw. */
export function drawGrants(sheet: Sheet): void {
  const { reader, shown, pen, ink, y, band } = sheet;
  const reached: number[] = [];
  for (const grant of reader.chart.grants) {
    if (!meet(grant, shown) || !sheet.lanes.includes(grant.lane)) continue;
    const right = within(sheet, grant.to);
    if (right - within(sheet, grant.from) < TOOTH_MIN && right < (reached[grant.lane] ?? 0)) continue;
    reached[grant.lane] = right + TOOTH_MIN;
    const floor = y(grant.lane) + band / 2;
    pen.line(closed(sawOf(sheet, grant, floor), floor), { fill: ink.keeping, alpha: 0.3 });
  }
}

function sawOf(sheet: Sheet, grant: Grant, floor: number): Point[] {
  const { band, x } = sheet;
  if (grant.leases.length === 0) return edgeOf(sheet, grant, floor, () => band);
  let reached = -Infinity;
  return grant.leases.flatMap(({ from, expiresAt, span }, i) => {
    const to = Math.min(grant.leases[i + 1]?.from ?? grant.to, sheet.reader.chart.endsAt);
    if (x(to) < reached) return [];
    reached = x(to) + TOOTH_MIN;
    if (expiresAt === null) return edgeOf(sheet, { from, to }, floor, () => band);
    const full = Math.max(1, span ?? 0, expiresAt - from);
    return edgeOf(sheet, { from, to: Math.min(to, expiresAt) }, floor, (at) => (band * (expiresAt - at)) / full);
  });
}
