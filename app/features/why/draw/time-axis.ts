/** Draws the time axis under the lanes, and below it an overview of the whole run with the visible window. */
import { pairs, ticks, tickStep } from "d3-array";
import { scaleLinear } from "d3-scale";
import { type ChartInterval, covers } from "../../../../engine/api/explain.ts";
import { type Micros, SECOND } from "../../../../engine/index.ts";
import { drawBar, placeRibbons } from "./bands.ts";
import { type DrawContext, label } from "./context.ts";
import { segment } from "./renderer.ts";

const DIAMOND = "M0-5 5 0 0 5-5 0Z";
const IN_OVERVIEW = { leaders: new Set(["leader", "primary"]), holders: new Set(["holder", "stale-holder"]) };

function drawTicks(
  ctx: DrawContext,
  { from, to }: ChartInterval,
  x: (at: Micros) => number,
  y: number,
  named: boolean,
): void {
  const { gfx, colors, narrator, frame } = ctx;
  const range = [
    Math.max(0, from) - narrator.origin,
    to - narrator.origin,
    Math.max(1, (x(to) - x(from)) / (named ? 100 : 12)),
  ] as const;
  const digits = Math.max(0, Math.min(6, Math.ceil(-Math.log10(Math.abs(tickStep(...range)) / SECOND) - 1e-9)));
  for (const at of to > 0 ? ticks(...range).map((tick) => tick + narrator.origin) : []) {
    segment(gfx, [x(at), y], [x(at), y + 4], { stroke: colors.mark });
    const room = 2 * (frame.x + frame.width - x(at));
    if (named)
      label(ctx, [narrator.instant(at, digits)], [x(at), y + 14], room, {
        fill: colors["ink-2"],
        size: 12,
        centred: true,
      });
  }
}

export function drawTimeAxis(ctx: DrawContext): void {
  const { gfx, colors, plot, axis, shown, narrator, x } = ctx;
  const y = Math.round(plot.y + plot.height) + 0.5;
  segment(gfx, [plot.x, y], [plot.x + plot.width, y], { stroke: colors["line-strong"] });
  const parts = pairs([shown.from, ...axis.knots.filter((at) => covers(shown, at)), shown.to], (from, to) => ({
    from,
    to,
  }));
  for (const part of parts.filter(({ from, to }) => x(to) - x(from) >= 1)) {
    const [left, width] = [x(part.from), x(part.to) - x(part.from)];
    const wait = axis.compressed.find((one) => covers(one, (part.from + part.to) / 2));
    const isWhole = wait?.from === part.from && wait.to === part.to;
    if (wait !== undefined) gfx.boxes([{ ...plot, x: left, width }], { fill: colors.sunk });
    drawTicks(ctx, part, x, y, !isWhole);
    const span = narrator.span(part.to - part.from);
    if (isWhole)
      label(ctx, [narrator.strings.compressed(span), `» ${span}`], [left + width / 2, y + 14], width, {
        fill: colors["ink-3"],
        size: 12,
        centred: true,
      });
  }
}

export function overviewScale({ overview, narrator, reader }: DrawContext) {
  const { endsAt } = reader.chart;
  return scaleLinear(
    [endsAt > narrator.origin ? narrator.origin : 0, Math.max(1, endsAt)],
    [overview.x, overview.x + overview.width],
  ).clamp(true);
}

export function drawOverview(ctx: DrawContext): void {
  const { gfx, colors, overview, shown, narrator, ribbons, reader, now } = ctx;
  const x = overviewScale(ctx);
  const [{ y }, [from = 0, to = 0]] = [overview, x.domain()];
  const kinds = reader.chart.bands.some(({ kind }) => kind === "holder") ? IN_OVERVIEW.holders : IN_OVERVIEW.leaders;
  const [left, right] = [x(shown.from), Math.max(x(shown.to), x(shown.from) + 3)];
  gfx.line(
    [
      [overview.x, y - 20],
      [overview.x + overview.width, y - 20],
      [right, y],
      [left, y],
    ],
    { fill: colors.accent, alpha: 0.07 },
  );
  for (const { ribbon, left, right } of placeRibbons(
    ribbons.filter(({ kind }) => kinds.has(kind)),
    { from, to },
    x,
  )) {
    drawBar(ctx, ribbon, { x: left, y: y + 4, width: right - left, height: 14 });
    const fill = colors.ink;
    if (ribbon.kind !== "stale-holder")
      label(ctx, narrator.wordings(ribbon.lane), [left + 5, y + 11], right - left - 8, { fill, size: 11, bold: true });
  }
  let next = overview.x + overview.width + 6;
  for (const note of reader.faults.toReversed()) {
    const at = x(note.at);
    if (next - at < 6) continue;
    const paint = note.means === "harm" ? { fill: colors.danger } : { stroke: colors["ink-2"] };
    gfx.shape(DIAMOND, [at, y + 27], 0.9, paint);
    if (next - at > 40)
      label(ctx, [narrator.fault(note)], [at + 8, y + 27], next - at - 14, { fill: colors["ink-2"], size: 11 });
    next = at;
  }
  segment(gfx, [overview.x, y + 36.5], [overview.x + overview.width, y + 36.5], { stroke: colors.line });
  drawTicks(ctx, { from, to }, x, y + 36, true);
  gfx.box({ x: left, y, width: right - left, height: 36 }, { stroke: colors.ink, width: 1.5 }, 4);
  gfx.boxes([{ x: x(now) - 1, y, width: 2, height: 36 }], { fill: colors.accent });
}
