/** Draws the lanes' names, each server's log at both ends of the window, and the entries that changed between. */
import { cell, covers } from "../../../../engine/api/explain.ts";
import { boxAt, segment } from "./renderer.ts";
import { type DrawContext, isFree, LOG_WIDTH, longestFitting, truncateText } from "./context.ts";

export function drawNames(ctx: DrawContext): void {
  const { gfx, colors, lanes, reader, narrator, frame, plot, pitch, hasLogs } = ctx;
  const room = plot.x - frame.x - 10 - (hasLogs ? LOG_WIDTH : 0);
  const type = { fill: colors.ink, size: Math.min(13, Math.round(pitch) + 1), bold: true, centred: true };
  for (const lane of lanes) {
    const [at, kind] = [[frame.x + 1 + room / 2, ctx.y(lane)] as const, reader.chart.lanes[lane]?.kind];
    const name = truncateText(ctx, longestFitting(gfx, narrator.wordings(lane), room - 8, type), room - 8, type);
    if (pitch >= 34 && (kind === "server" || kind === "client"))
      gfx.box(
        boxAt(at, Math.max(30, gfx.measure(name, type) + 10), 30),
        { fill: colors.raised, stroke: colors.following, width: 1.5 },
        kind === "server" ? 15 : 7,
      );
    gfx.text(name, at, type);
  }
}

export function drawLogs(ctx: DrawContext): void {
  const { gfx, colors, lanes, reader, narrator, plot, shown } = ctx;
  const servers = lanes.filter((lane) => reader.chart.lanes[lane]?.kind === "server");
  const { detail } = reader.chart;
  const sides = [
    [narrator.strings.logsBefore, plot.x - LOG_WIDTH, shown.from],
    [narrator.strings.logsAfter, plot.x + plot.width + 8, shown.to],
  ] as const;
  for (const [title, left, at] of sides.filter((side) => side[2] >= detail.from && side[2] < detail.to)) {
    const drawn = servers.filter((lane) => drawLog(ctx, lane, left, at));
    if (drawn.length > 0) gfx.text(title, [left, ctx.y(servers[0] ?? 0) - 26], { fill: colors["ink-3"], size: 12 });
  }
}

/** Draws as many of the last entries as fit. @returns whether there are any */
function drawLog(ctx: DrawContext, lane: number, left: number, at: number): boolean {
  const { gfx, colors, reader, band, shown } = ctx;
  const [y, room] = [ctx.y(lane), LOG_WIDTH - 6];
  const type = { fill: colors["on-term"], size: 12, bold: true, centred: true };
  const cells = reader.logAt(lane, at, 4).map((copy) => {
    const text = truncateText(ctx, copy.label || "·", room - 12, type);
    return { ...copy, text, width: Math.max(20, gfx.measure(text, type) + 8) };
  });
  while (cells.reduce((all, { width }) => all + width + 2, 0) > room) cells.shift();
  if ((cells[0]?.index ?? 1) > 1) gfx.text("‹", [left - 4, y], { ...type, fill: colors["ink-2"] });
  let x = left;
  for (const { text, width, term, to, began, ended } of cells) {
    const [middle, goes] = [[x + width / 2, y] as const, to <= shown.to];
    gfx.box(
      boxAt(middle, width, band),
      { fill: colors.series(term), ...(goes && { stroke: colors.danger, width: 2, dash: [3, 2] }) },
      4,
    );
    gfx.text(text, middle, type);
    ctx.targets.push({ from: middle, to: middle, event: goes ? ended : began, rank: 0 });
    x += width + 2;
  }
  return cells.length > 0;
}

/** The width in pixels that each entry needs. */
const ENTRY_ROOM = 40;

/** Draws each write above its lane where it was appended, and struck through where it was truncated. */
export function drawEntries(ctx: DrawContext): void {
  const { gfx, colors, reader, shown, plot, band, pitch, taken } = ctx;
  const { size, from, to, label } = reader.chart.entries;
  const rows: number[] = [];
  if (pitch < 44) return;
  for (let row = 0; row < size && cell(from, row) <= shown.to && rows.length * ENTRY_ROOM <= plot.width; row += 1)
    if (label[row] !== 0 && (covers(shown, cell(from, row)) || covers(shown, cell(to, row)))) rows.push(row);
  if (rows.length * ENTRY_ROOM > plot.width) return;
  const type = { fill: colors["on-term"], size: 12, bold: true, centred: true };
  for (const copy of rows.map((row) => reader.copy(row))) {
    const text = truncateText(ctx, copy.label, 60, type);
    const width = Math.max(18, gfx.measure(text, type) + 8);
    for (const event of reader.type(copy.ended) === "entries-truncated" ? [copy.began, copy.ended] : [copy.began]) {
      const isEnd = event === copy.ended;
      const at = [
        ctx.x(reader.at(event)) + (isEnd ? -1 : 1) * (width / 2 + 1),
        ctx.y(copy.lane) - band / 2 - 10,
      ] as const;
      const box = boxAt(at, width, 16);
      if (!isFree(box, taken)) continue;
      gfx.box(box, { fill: colors.series(copy.term), ...(isEnd && { stroke: colors.danger, width: 1.5 }) }, 4);
      gfx.text(text, at, type);
      if (isEnd)
        segment(gfx, [box.x, box.y + box.height], [box.x + width, box.y], { stroke: colors.danger, width: 1.5 });
      taken.push(box);
      ctx.targets.push({ from: at, to: at, event, rank: 0 });
    }
  }
}
