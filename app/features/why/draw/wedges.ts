/** Draws election timers and leases as wedges that show their remaining time, and fsyncs as bars. */
import { cell, type ChartInterval, type Grant, intersects } from "../../../../engine/api/explain.ts";
import type { Micros } from "../../../../engine/index.ts";
import type { Rect } from "../../../shared/draw/svg.ts";
import { type DrawContext, label, clampedX } from "./context.ts";
import type { XY } from "./renderer.ts";

/** The minimum widths that are drawn, in pixels. */
const [TIMER_MIN, SYNC_MIN, TOOTH_MIN] = [14, 1.5, 3];

/** The visible part of a wedge's upper edge. It has a corner wherever the axis changes scale. */
function edgeOf(
  { axis, shown, reader, x }: DrawContext,
  stretch: ChartInterval,
  floor: number,
  level: (at: Micros) => number,
): XY[] {
  const [from, to] = [Math.max(stretch.from, shown.from), Math.min(stretch.to, shown.to, reader.chart.endsAt)];
  if (from >= to) return [];
  return [from, ...axis.knots.filter((at) => from < at && at < to), to].map((at) => [x(at), floor - level(at)]);
}

function closePolygon(edge: readonly XY[], floor: number): XY[] {
  return [[edge[0]?.[0] ?? 0, floor], ...edge, [edge.at(-1)?.[0] ?? 0, floor]];
}

export function drawWedge(
  ctx: DrawContext,
  lane: number,
  stretch: ChartInterval,
  firesAt: Micros,
  isLoud: boolean,
): void {
  const { gfx, colors, y, band } = ctx;
  const edge = edgeOf(ctx, stretch, y(lane), (at) => (0.7 * band * (firesAt - at)) / (firesAt - stretch.from));
  gfx.line(
    closePolygon(edge, y(lane)),
    isLoud ? { fill: colors.asking, alpha: 0.28 } : { fill: colors.following, alpha: 0.14 },
  );
}

export function drawTimers(ctx: DrawContext): void {
  const { reader, shown, x } = ctx;
  const { size, lane, from, to, firesAt } = reader.chart.timers;
  for (let row = 0; row < size && cell(from, row) <= shown.to; row += 1) {
    if (cell(to, row) < shown.from) continue;
    // Skip a timer that a heartbeat reset early.
    if (2 * (cell(to, row) - cell(from, row)) < cell(firesAt, row) - cell(from, row)) continue;
    if (x(cell(to, row)) - x(cell(from, row)) < TIMER_MIN) continue;
    const ranOut = to[row] === firesAt[row] && cell(to, row) <= reader.chart.endsAt;
    drawWedge(ctx, cell(lane, row), { from: cell(from, row), to: cell(to, row) }, cell(firesAt, row), ranOut);
    const [left, right] = [clampedX(ctx, cell(from, row)) + 10, clampedX(ctx, cell(to, row))];
    const above = ctx.y(cell(lane, row)) - ctx.band + 2;
    if (ranOut && ctx.pitch >= 44)
      label(ctx, [ctx.narrator.strings.timer], [left, above], right - left, { fill: ctx.colors.asking, size: 11 });
  }
}

export function drawSyncs(ctx: DrawContext): void {
  const { reader, shown, x, y, band, gfx, colors, answer } = ctx;
  const { size, lane, from, to, began } = reader.chart.syncs;
  const bars: Rect[] = [];
  for (let row = 0; row < size && cell(from, row) <= shown.to; row += 1) {
    if (cell(to, row) < shown.from || x(cell(to, row)) - x(cell(from, row)) < SYNC_MIN) continue;
    const [left, right, top] = [
      clampedX(ctx, cell(from, row)),
      clampedX(ctx, cell(to, row)),
      y(cell(lane, row)) + band / 4,
    ];
    bars.push({ x: left, y: top, width: right - left, height: 4 });
    if (right - left > 12 && ctx.pitch >= 44)
      label(ctx, [ctx.narrator.strings.disk], [(left + right) / 2, top + 13], 60, {
        fill: colors["ink-3"],
        size: 10,
        centred: true,
      });
    ctx.targets.push({ from: [left, top + 2], to: [right, top + 2], event: cell(began, row), rank: 3 });
  }
  gfx.boxes(bars, { fill: colors["ink-2"], alpha: answer ? 0.45 : 0.8 });
}

/** Fills the time in which a client actually held the lock. Lease renewals make a sawtooth. */
export function drawGrants(ctx: DrawContext): void {
  const { reader, shown, gfx, colors, y, band } = ctx;
  const reached: number[] = [];
  for (const grant of reader.chart.grants) {
    if (!intersects(grant, shown) || !ctx.lanes.includes(grant.lane)) continue;
    const right = clampedX(ctx, grant.to);
    if (right - clampedX(ctx, grant.from) < TOOTH_MIN && right < (reached[grant.lane] ?? 0)) continue;
    reached[grant.lane] = right + TOOTH_MIN;
    const floor = y(grant.lane) + band / 2;
    gfx.line(closePolygon(sawtoothOf(ctx, grant, floor), floor), { fill: colors.keeping, alpha: 0.3 });
  }
}

function sawtoothOf(ctx: DrawContext, grant: Grant, floor: number): XY[] {
  const { band, x } = ctx;
  const { leases = [] } = grant;
  if (leases.length === 0) return edgeOf(ctx, grant, floor, () => band);
  let reached = -Infinity;
  return leases.flatMap(({ from, expiresAt, span }, i) => {
    const to = Math.min(leases[i + 1]?.from ?? grant.to, ctx.reader.chart.endsAt);
    if (x(to) < reached) return [];
    reached = x(to) + TOOTH_MIN;
    if (expiresAt === null) return edgeOf(ctx, { from, to }, floor, () => band);
    const full = Math.max(1, span ?? 0, expiresAt - from);
    return edgeOf(ctx, { from, to: Math.min(to, expiresAt) }, floor, (at) => (band * (expiresAt - at)) / full);
  });
}
