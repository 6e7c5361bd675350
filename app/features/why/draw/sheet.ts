/** One drawing of the diagram: where things go, and what is there already. */
import { cumsum, sum } from "d3-array";
import type { Chart, Spot, Stretch } from "../../../../engine/explain.ts";
import type { Micros } from "../../../../engine/index.ts";
import type { Box } from "../../../shared/draw/svg.ts";
import type { Palette } from "../../../shared/ui/palette.ts";
import type { Charted, Look } from "../inquiry.ts";
import { around, overlap, type Pen, type Point, type Type } from "./pen.ts";

export type Scene = Charted & Pick<Look, "answer" | "axis" | "window" | "picked" | "now">;

/** What can be clicked: a line, or a point. Among those in reach, `rank` is added to the distance. */
export interface Target {
  readonly from: Point;
  readonly to: Point;
  readonly event: number;
  readonly rank: number;
}

export interface Sheet extends Scene {
  readonly pen: Pen;
  readonly ink: Palette;
  readonly frame: Box;
  /** The lanes' part, and that of the whole run below it. */
  readonly plot: Box;
  readonly overview: Box;
  readonly shown: Stretch;
  /** The lanes that are drawn in full, the distance between them, and the height of a band. */
  readonly lanes: readonly number[];
  readonly pitch: number;
  readonly band: number;
  /** In a lab the lock is the subject, and the log is not. The logs beside the lanes need room besides. */
  readonly showsEntries: boolean;
  readonly hasLogs: boolean;
  /** Whether sentences stand where they happened; else only their numbers do. */
  readonly hasCaptions: boolean;
  readonly x: (at: Micros) => number;
  readonly y: (lane: number) => number;
  readonly instant: (x: number) => Micros;
  readonly targets: Target[];
  /** What a sentence should not cover. */
  readonly taken: Box[];
}

export const LOG_WIDTH = 96;
const PITCH_MIN = 8;
/** Among more clients than this, those that an answer is not about are folded to a part of a lane's height. */
const [CROWD, FOLDED] = [8, 0.04];
const [ABOVE, BELOW, RULER, OVERVIEW] = [56, 44, 46, 58];

export function heightFor({ lanes }: Chart): number {
  const count = lanes.filter(({ used }) => used).length;
  return Math.max(Math.min(count, 8) * 32, count * PITCH_MIN) + ABOVE + BELOW + RULER + OVERVIEW;
}

function sharesOf({ reader, answer }: Scene): number[] {
  const { lanes } = reader.chart;
  const folds = answer !== null && lanes.filter(({ used, kind }) => used && kind === "client").length > CROWD;
  const spots = folds ? [...answer.steps, ...answer.chains.flat().map((link) => reader.spot(link))] : [];
  const about = new Set(spots.map(({ lane }) => lane));
  return lanes.map(({ used, kind }, lane) =>
    used && folds && kind === "client" && !about.has(lane) ? FOLDED : Number(used),
  );
}

export function sheetOf(scene: Scene, pen: Pen, ink: Palette, frame: Box): Sheet {
  const [{ chart }, { axis, window, voice }] = [scene.reader, scene];
  const shares = sharesOf(scene);
  const lanes = shares.flatMap((share, lane) => (share === 1 ? [lane] : []));
  const isWide = frame.width >= 760;
  const showsEntries = chart.entries.size > 0 && chart.lanes.every(({ kind }) => kind !== "resource");
  const hasLogs = isWide && showsEntries;
  const logs = hasLogs ? LOG_WIDTH : 0;
  const names = Math.max(...lanes.map((lane) => pen.measure(voice.name(lane), { fill: "", size: 13, bold: true })));
  const left = Math.min(120, Math.max(32, Math.ceil(names) + 16)) + 10 + logs;
  const plot = {
    x: frame.x + left,
    y: frame.y,
    width: frame.width - left - logs - 2,
    height: frame.height - RULER - OVERVIEW,
  };
  const pitch = Math.min(170, (plot.height - ABOVE - BELOW) / Math.max(1, sum(shares) - 1));
  const top = plot.y + (plot.height + ABOVE - BELOW - pitch * (sum(shares) - 1)) / 2;
  const ys = cumsum(shares).map((end, lane) => Math.round(top + pitch * (end - (1 + (shares[lane] ?? 0)) / 2)) + 0.5);
  const scale = plot.width / (window.to - window.from);
  return {
    ...scene,
    pen,
    ink,
    frame,
    plot,
    lanes,
    pitch,
    showsEntries,
    hasLogs,
    overview: { ...plot, y: plot.y + plot.height + RULER, height: OVERVIEW },
    shown: { from: axis.instant(window.from), to: axis.instant(window.to) },
    band: Math.min(24, pitch - 2),
    hasCaptions: isWide,
    x: (at) => plot.x + (axis.paper(at) - window.from) * scale,
    y: (lane) => ys[lane] ?? plot.y + 8,
    instant: (x) => axis.instant(window.from + (x - plot.x) / scale),
    targets: [],
    taken: [],
  };
}

export function pointOf({ x, y }: Sheet, { at, lane }: Spot): Point {
  return [x(at), y(lane)];
}

/** No further than just out of sight, nor than the run has come: a dashed line of a million pixels would take its time. */
export function within({ x, plot, reader }: Sheet, at: Micros): number {
  return Math.max(plot.x - 8, Math.min(x(Math.min(at, reader.chart.endsAt)), plot.x + plot.width + 8));
}

/** Writes the first text that fits into `room` and covers no other. */
export function label(sheet: Sheet, texts: readonly string[], [x, y]: Point, room: number, type: Type): void {
  if (room < type.size) return;
  for (const text of texts) {
    const width = sheet.pen.measure(text, type);
    const box = around([type.centred ? x : x + width / 2, y], width + 6, type.size);
    if (width > room || !isFree(box, sheet.taken)) continue;
    sheet.taken.push(box);
    return sheet.pen.text(text, [x, y], type);
  }
}

export function isFree(box: Box, others: readonly Box[]): boolean {
  return others.every((other) => overlap(box, other) === 0);
}

export function shortened({ pen }: Sheet, text: string, room: number, type: Type): string {
  if (pen.measure(text, type) <= room) return text;
  const letters = Array.from(text).slice(0, Math.ceil(room / 5));
  while (letters.length > 1 && pen.measure(`${letters.join("")}…`, type) > room) letters.pop();
  return `${letters.join("")}…`;
}

const REACH = 11;

/** The event at a point; 0 if there is none. */
export function eventAt({ targets }: Sheet, [x, y]: Point): number {
  let best = { event: 0, score: Infinity };
  for (const { from, to, event, rank } of targets) {
    const [dx, dy] = [to[0] - from[0], to[1] - from[1]];
    const part = Math.max(0, Math.min(1, ((x - from[0]) * dx + (y - from[1]) * dy) / (dx * dx + dy * dy) || 0));
    const distance = Math.hypot(from[0] + part * dx - x, from[1] + part * dy - y);
    if (distance <= REACH && distance + rank <= best.score) best = { event, score: distance + rank };
  }
  return best.event;
}
