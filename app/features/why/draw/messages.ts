/** Messages. As they crowd, their glyphs go first and then their slants, until they are a grain. */
import { cell, OPEN, type Passage } from "../../../../engine/explain.ts";
import type { Box } from "../../../shared/draw/svg.ts";
import { GLYPHS, LOST, type Stroke } from "../../../views/cluster/glyphs.ts";
import { around, type Point } from "./pen.ts";
import { isFree, type Sheet, shortened, within } from "./sheet.ts";

/** In pixels: how wide a message must be for each, and how much of the diagram's width each needs to itself. */
const SLANT = { width: 3, room: 3.5 };
const GLYPH = { width: 16, room: 9 };
/** A lost one ends so far short of its lane. */
const SHORT = 13;
/** Standing still, a request needs its flap to be read as a letter. */
const LETTER: readonly Stroke[] = [...GLYPHS.request, { d: "M-7-4.5 0 1.5 7-4.5", paint: "line", ink: "paper" }];

export function drawMessages(sheet: Sheet): void {
  const { reader, plot, pen, ink, answer, x, shown } = sheet;
  const { size, sentAt, endsAt } = reader.chart.messages;
  const [wide, grain] = [[] as number[], new Grain(sheet)];
  for (let row = 0; row < size && cell(sentAt, row) <= shown.to; row += 1) {
    if (cell(endsAt, row) < shown.from) continue;
    const left = x(cell(sentAt, row));
    if (x(cell(endsAt, row)) - left < SLANT.width) grain.add(row, left);
    else wide.push(row);
  }
  if (wide.length * SLANT.room > plot.width) for (const row of wide.splice(0)) grain.add(row, x(cell(sentAt, row)));
  grain.draw(answer ? 0.16 : 0.3);
  const slanted = wide
    .flatMap((row) => reader.message(row) ?? [])
    .map((message) => ({ message, ...wayOf(sheet, message) }));
  for (const { message, from, to } of slanted) {
    pen.line([from, to], { stroke: ink.mark, alpha: answer || message.kind.startsWith("heartbeat") ? 0.3 : 0.7 });
    sheet.targets.push({ from, to, event: message.ended || message.sent, rank: 4 });
  }
  const isRoomy = ({ sentAt, endsAt }: Passage): boolean => !(x(endsAt) - x(sentAt) < GLYPH.width);
  const hasGlyphs = slanted.filter(({ message }) => isRoomy(message)).length * GLYPH.room <= plot.width;
  const alpha = answer ? 0.4 : 1;
  for (const { message, to } of slanted) {
    const isFull = hasGlyphs && isRoomy(message);
    if (isFull) drawCargo(sheet, message, 0.72, alpha);
    if (message.lost !== "") drawGlyph(sheet, isFull ? LOST : LOST.slice(1), to, 0.72, answer ? 0.6 : 1);
  }
}

/** From where it left to where it ended, or has come to. */
export function wayOf(sheet: Sheet, { from, to, sentAt, leftAt, endsAt, lost }: Passage): { from: Point; to: Point } {
  const { x, y, reader } = sheet;
  const rise = y(to) - y(from);
  if (leftAt === OPEN)
    return {
      from: [within(sheet, sentAt), y(from)],
      to: [within(sheet, sentAt) + 6, y(from) + Math.sign(rise) * 2 * SHORT],
    };
  const come = endsAt > reader.chart.endsAt ? (reader.chart.endsAt - leftAt) / (endsAt - leftAt) : 1;
  const part = Math.min(come, lost === "" ? 1 : Math.max(0.5, 1 - (SHORT + sheet.band / 4) / Math.abs(rise)));
  return { from: [x(leftAt), y(from)], to: [x(leftAt) + (x(endsAt) - x(leftAt)) * part, y(from) + rise * part] };
}

/** Its glyph, between two lanes. One that carries entries is those entries. */
export function drawCargo(sheet: Sheet, message: Passage, scale: number, alpha: number): Point {
  const { pen, ink, pitch, showsEntries } = sheet;
  const { from, to } = wayOf(sheet, message);
  const rise = Math.abs(to[1] - from[1]) || 1;
  const part = Math.min(0.5, (pitch * (Math.max(0, Math.ceil(Math.round(rise / pitch) / 2) - 1) + 0.5)) / rise);
  const at: Point = [from[0] + (to[0] - from[0]) * part, from[1] + (to[1] - from[1]) * part];
  if (
    message.kind === "append" &&
    message.label !== "" &&
    showsEntries &&
    (scale > 1 || isFree(around(at, 50, 16), sheet.taken))
  ) {
    const type = { fill: alpha < 1 ? ink["ink-2"] : ink["on-term"], size: 12, bold: true, centred: true };
    const text = shortened(sheet, message.label, 70, type);
    const box = around(at, pen.measure(text, type) + 10, 18);
    sheet.taken.push(box);
    pen.box(box, { fill: ink.series(message.term), alpha }, 4);
    pen.text(text, at, type);
  } else drawGlyph(sheet, message.kind === "request" ? LETTER : GLYPHS[message.kind], at, scale, alpha);
  return at;
}

export function drawGlyph(
  { pen, ink }: Sheet,
  strokes: readonly Stroke[],
  at: Point,
  scale: number,
  alpha: number,
): void {
  for (const { d, paint, ink: token } of strokes) {
    const outline = {
      stroke: ink[token],
      width: 1.7,
      ...(paint !== "line" && { fill: ink.paper }),
      ...(paint === "dashed" && { dash: [2.4, 2.4] }),
    };
    pen.shape(d, at, scale, { ...(paint === "solid" ? { fill: ink[token] } : outline), alpha });
  }
}

const COLUMN = 2;

/** For each narrow column, between which lanes anything went, and to whom something was lost. */
class Grain {
  readonly #sheet: Sheet;
  readonly #tops: Float64Array;
  readonly #bottoms: Float64Array;
  readonly #lost = new Map<number, Box>();
  #burst = -Infinity;

  constructor(sheet: Sheet) {
    this.#sheet = sheet;
    this.#tops = new Float64Array(Math.max(0, Math.ceil(sheet.plot.width / COLUMN))).fill(Infinity);
    this.#bottoms = new Float64Array(this.#tops.length);
  }

  add(row: number, left: number): void {
    const { reader, y, plot, pitch } = this.#sheet;
    const { from, to, lost } = reader.chart.messages;
    // A heartbeat and its replies keep to one column, or a steady beat would show as waves.
    if (Math.abs(left - this.#burst) > COLUMN / 2) this.#burst = left;
    const column = Math.floor((this.#burst - plot.x) / COLUMN);
    const start = y(cell(from, row));
    let end = y(cell(to, row));
    if (lost[row] !== 0) {
      end -= Math.sign(end - start) * Math.min(SHORT, pitch / 2);
      const key = (column >> 2) * 256 + cell(to, row);
      if (!this.#lost.has(key)) this.#lost.set(key, around([left, end], 3));
    }
    this.#tops[column] = Math.min(cell(this.#tops, column), start, end);
    this.#bottoms[column] = Math.max(cell(this.#bottoms, column), start, end);
  }

  draw(alpha: number): void {
    const { pen, ink, plot } = this.#sheet;
    // Neighbours that are alike become one tone.
    const [strokes, tones] = [[] as Box[], [] as Box[]];
    for (let column = 0, end = 1; column < this.#tops.length; column = end++) {
      const [top, bottom] = [cell(this.#tops, column), cell(this.#bottoms, column)];
      while (this.#tops[end] === top && this.#bottoms[end] === bottom) end += 1;
      const box = {
        x: plot.x + column * COLUMN,
        y: Math.round(top),
        width: (end - column) * COLUMN,
        height: Math.round(bottom - top),
      };
      if (box.height <= 0) continue;
      if (end - column > 1) tones.push(box);
      else strokes.push({ ...box, width: 1 });
    }
    pen.boxes(strokes, { fill: ink.mark, alpha });
    pen.boxes(tones, { fill: ink.mark, alpha: alpha / COLUMN });
    pen.boxes([...this.#lost.values()], { fill: ink.harm, alpha: 2.5 * alpha });
  }
}
