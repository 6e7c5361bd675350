/** Draws the diagram's messages. As they get denser, they lose their icons, and then merge into shaded columns. */
import { cell, type ChartMessage, OPEN } from "../../../../engine/api/explain.ts";
import type { Rect } from "../../../shared/draw/svg.ts";
import { GLYPHS, type GlyphStroke, LOST } from "../../../views/live/cluster/glyphs.ts";
import { type DrawContext, isFree, truncateText, clampedX } from "./context.ts";
import { boxAt, type XY } from "./renderer.ts";

/** In pixels: the minimum width of a message in each style, and the share of the diagram's width that it needs. */
const SLANT = { width: 3, room: 3.5 };
const GLYPH = { width: 16, room: 9 };
/** A lost message ends this many pixels before its destination lane. */
const LOST_GAP = 13;
/** A static request icon needs a flap to be recognisable as an envelope. */
const ENVELOPE: readonly GlyphStroke[] = [...GLYPHS.request, { d: "M-7-4.5 0 1.5 7-4.5", paint: "line", ink: "paper" }];

export function drawMessages(ctx: DrawContext): void {
  const { reader, plot, gfx, colors, answer, x, shown } = ctx;
  const { size, sentAt, endsAt } = reader.chart.messages;
  const [wide, grain] = [[] as number[], new DensityColumns(ctx)];
  for (let row = 0; row < size && cell(sentAt, row) <= shown.to; row += 1) {
    const end = cell(endsAt, row);
    if (end < shown.from) continue;
    const left = x(cell(sentAt, row));
    if (x(end) - left < SLANT.width) grain.add(row, left);
    else wide.push(row);
  }
  if (wide.length * SLANT.room > plot.width) for (const row of wide.splice(0)) grain.add(row, x(cell(sentAt, row)));
  grain.draw(answer ? 0.16 : 0.3);
  const slanted = wide
    .flatMap((row) => reader.message(row) ?? [])
    .map((message) => ({ message, ...endpointsOf(ctx, message) }));
  for (const { message, from, to } of slanted) {
    gfx.line([from, to], { stroke: colors.mark, alpha: answer || message.kind.startsWith("heartbeat") ? 0.3 : 0.7 });
    ctx.targets.push({ from, to, event: message.ended || message.sent, rank: 4 });
  }
  const isRoomy = ({ sentAt, endsAt }: ChartMessage): boolean => !(x(endsAt) - x(sentAt) < GLYPH.width);
  const hasGlyphs = slanted.filter(({ message }) => isRoomy(message)).length * GLYPH.room <= plot.width;
  const alpha = answer ? 0.4 : 1;
  for (const { message, to } of slanted) {
    const isFull = hasGlyphs && isRoomy(message);
    if (isFull) drawPayload(ctx, message, 0.72, alpha);
    if (message.lost !== "") drawGlyph(ctx, isFull ? LOST : LOST.slice(1), to, 0.72, answer ? 0.6 : 1);
  }
}

/** From the departure to the arrival, or to the message's current position. */
export function endpointsOf(
  ctx: DrawContext,
  { from, to, sentAt, leftAt, endsAt, lost }: ChartMessage,
): { from: XY; to: XY } {
  const { x, y, reader } = ctx;
  const rise = y(to) - y(from);
  if (leftAt === OPEN)
    return {
      from: [clampedX(ctx, sentAt), y(from)],
      to: [clampedX(ctx, sentAt) + 6, y(from) + Math.sign(rise) * 2 * LOST_GAP],
    };
  const come = endsAt > reader.chart.endsAt ? (reader.chart.endsAt - leftAt) / (endsAt - leftAt) : 1;
  const part = Math.min(come, lost === "" ? 1 : Math.max(0.5, 1 - (LOST_GAP + ctx.band / 4) / Math.abs(rise)));
  return { from: [x(leftAt), y(from)], to: [x(leftAt) + (x(endsAt) - x(leftAt)) * part, y(from) + rise * part] };
}

/** Draws a message's icon between two lanes. An append shows its entries instead. */
export function drawPayload(ctx: DrawContext, message: ChartMessage, scale: number, alpha: number): XY {
  const { gfx, colors, pitch, showsEntries } = ctx;
  const { from, to } = endpointsOf(ctx, message);
  const rise = Math.abs(to[1] - from[1]) || 1;
  const part = Math.min(0.5, (pitch * (Math.max(0, Math.ceil(Math.round(rise / pitch) / 2) - 1) + 0.5)) / rise);
  const at: XY = [from[0] + (to[0] - from[0]) * part, from[1] + (to[1] - from[1]) * part];
  if (
    message.kind === "append" &&
    message.label !== "" &&
    showsEntries &&
    (scale > 1 || isFree(boxAt(at, 50, 16), ctx.taken))
  ) {
    const type = { fill: alpha < 1 ? colors["ink-2"] : colors["on-term"], size: 12, bold: true, centred: true };
    const text = truncateText(ctx, message.label, 70, type);
    const box = boxAt(at, gfx.measure(text, type) + 10, 18);
    ctx.taken.push(box);
    gfx.box(box, { fill: colors.series(message.term), alpha }, 4);
    gfx.text(text, at, type);
  } else drawGlyph(ctx, message.kind === "request" ? ENVELOPE : GLYPHS[message.kind], at, scale, alpha);
  return at;
}

export function drawGlyph(
  { gfx, colors }: DrawContext,
  strokes: readonly GlyphStroke[],
  at: XY,
  scale: number,
  alpha: number,
): void {
  for (const { d, paint, ink: token } of strokes) {
    const outline = {
      stroke: colors[token],
      width: 1.7,
      ...(paint !== "line" && { fill: colors.paper }),
      ...(paint === "dashed" && { dash: [2.4, 2.4] }),
    };
    gfx.shape(d, at, scale, { ...(paint === "solid" ? { fill: colors[token] } : outline), alpha });
  }
}

const COLUMN_WIDTH = 2;

/** Summarises dense traffic. Each narrow column records which lanes exchanged messages, and where any were lost. */
class DensityColumns {
  readonly #ctx: DrawContext;
  readonly #tops: Float64Array;
  readonly #bottoms: Float64Array;
  readonly #lost = new Map<number, Rect>();
  #burst = -Infinity;

  constructor(ctx: DrawContext) {
    this.#ctx = ctx;
    this.#tops = new Float64Array(Math.max(0, Math.ceil(ctx.plot.width / COLUMN_WIDTH))).fill(Infinity);
    this.#bottoms = new Float64Array(this.#tops.length);
  }

  add(row: number, left: number): void {
    const { reader, y, plot, pitch } = this.#ctx;
    const { from, to, lost } = reader.chart.messages;
    // Keep a heartbeat and its replies in one column, or regular heartbeats would alias into waves.
    if (Math.abs(left - this.#burst) > COLUMN_WIDTH / 2) this.#burst = left;
    const column = Math.floor((this.#burst - plot.x) / COLUMN_WIDTH);
    const start = y(cell(from, row));
    let end = y(cell(to, row));
    if (lost[row] !== 0) {
      end -= Math.sign(end - start) * Math.min(LOST_GAP, pitch / 2);
      const key = (column >> 2) * 256 + cell(to, row);
      if (!this.#lost.has(key)) this.#lost.set(key, boxAt([left, end], 3));
    }
    // A read outside an array would make V8 compile every call of `cell` as a slow lookup.
    if (column < 0 || column >= this.#tops.length) return;
    this.#tops[column] = Math.min(cell(this.#tops, column), start, end);
    this.#bottoms[column] = Math.max(cell(this.#bottoms, column), start, end);
  }

  draw(alpha: number): void {
    const { gfx, colors, plot } = this.#ctx;
    // Identical neighbouring columns merge into one shaded area.
    const [strokes, tones] = [[] as Rect[], [] as Rect[]];
    for (let column = 0, end = 1; column < this.#tops.length; column = end++) {
      const [top, bottom] = [cell(this.#tops, column), cell(this.#bottoms, column)];
      while (this.#tops[end] === top && this.#bottoms[end] === bottom) end += 1;
      const box = {
        x: plot.x + column * COLUMN_WIDTH,
        y: Math.round(top),
        width: (end - column) * COLUMN_WIDTH,
        height: Math.round(bottom - top),
      };
      if (box.height <= 0) continue;
      if (end - column > 1) tones.push(box);
      else strokes.push({ ...box, width: 1 });
    }
    gfx.boxes(strokes, { fill: colors.mark, alpha });
    gfx.boxes(tones, { fill: colors.mark, alpha: alpha / COLUMN_WIDTH });
    gfx.boxes([...this.#lost.values()], { fill: colors.danger, alpha: 2.5 * alpha });
  }
}
