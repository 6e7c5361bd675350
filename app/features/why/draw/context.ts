/** The layout of one rendering of the diagram, with its click targets and the space already used by labels. */
import { cumsum, sum } from "d3-array";
import type { Chart, ChartInterval, Spot } from "../../../../engine/api/explain.ts";
import type { Micros } from "../../../../engine/index.ts";
import type { Rect } from "../../../shared/draw/svg.ts";
import type { Palette } from "../../../shared/ui/palette.ts";
import type { DiagramState, LoadedChart } from "../model.ts";
import { boxAt, type CanvasTextStyle, overlap, type Renderer, type XY } from "./renderer.ts";

export type DiagramInput = LoadedChart & Pick<DiagramState, "answer" | "axis" | "window" | "picked" | "now">;

/** A clickable line or point. `rank` is added to its distance from the pointer, so lower ranks win. */
export interface HitTarget {
  readonly from: XY;
  readonly to: XY;
  readonly event: number;
  readonly rank: number;
}

export interface DrawContext extends DiagramInput {
  readonly gfx: Renderer;
  readonly colors: Palette;
  readonly frame: Rect;
  /** The area of the lanes, and that of the overview below them. */
  readonly plot: Rect;
  readonly overview: Rect;
  readonly shown: ChartInterval;
  /** The lanes that are drawn in full, the distance between them, and the height of a band. */
  readonly lanes: readonly number[];
  readonly pitch: number;
  readonly band: number;
  /** Lock runs hide log entries. The logs beside the lanes also need a wide frame. */
  readonly showsEntries: boolean;
  readonly hasLogs: boolean;
  /** Whether an answer's steps are drawn with their text, or only their numbers. */
  readonly hasCaptions: boolean;
  readonly x: (at: Micros) => number;
  readonly y: (lane: number) => number;
  readonly instant: (x: number) => Micros;
  readonly targets: HitTarget[];
  /** The areas that captions should not cover. */
  readonly taken: Rect[];
}

export const LOG_WIDTH = 96;
const NAMES_WIDTH = 120;
const PITCH_MIN = 8;
/** Above this many clients, those that an answer does not involve shrink to this fraction of a lane. */
const [UNFOLDED_MAX, FOLDED_LANE_WEIGHT] = [8, 0.04];
const [ABOVE, BELOW, RULER, OVERVIEW] = [56, 44, 46, 58];

export function heightFor({ lanes }: Chart): number {
  const count = lanes.filter(({ used }) => used).length;
  return Math.max(Math.min(count, 8) * 32, count * PITCH_MIN) + ABOVE + BELOW + RULER + OVERVIEW;
}

function laneWeights({ reader, answer }: DiagramInput): number[] {
  const { lanes } = reader.chart;
  const folds = answer !== null && lanes.filter(({ used, kind }) => used && kind === "client").length > UNFOLDED_MAX;
  const spots = folds ? [...answer.steps, ...answer.chains.flat().map((link) => reader.spot(link))] : [];
  const about = new Set(spots.map(({ lane }) => lane));
  return lanes.map(({ used, kind }, lane) =>
    used && folds && kind === "client" && !about.has(lane) ? FOLDED_LANE_WEIGHT : Number(used),
  );
}

export function drawContextOf(scene: DiagramInput, gfx: Renderer, colors: Palette, frame: Rect): DrawContext {
  const [{ chart }, { axis, window, narrator }] = [scene.reader, scene];
  const shares = laneWeights(scene);
  const lanes = shares.flatMap((share, lane) => (share === 1 ? [lane] : []));
  const isWide = frame.width >= 760;
  const showsEntries = chart.entries.size > 0 && chart.lanes.every(({ kind }) => kind !== "resource");
  const hasLogs = isWide && showsEntries;
  const logs = hasLogs ? LOG_WIDTH : 0;
  const type = { fill: "", size: 13, bold: true };
  const names = Math.max(
    ...lanes.map((lane) => gfx.measure(longestFitting(gfx, narrator.wordings(lane), NAMES_WIDTH - 16, type), type)),
  );
  const left = Math.min(NAMES_WIDTH, Math.max(32, Math.ceil(names) + 16)) + 10 + logs;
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
    gfx,
    colors,
    frame,
    plot,
    lanes,
    pitch,
    showsEntries,
    hasLogs,
    overview: { ...plot, y: plot.y + plot.height + RULER, height: OVERVIEW },
    shown: { from: axis.toTime(window.from), to: axis.toTime(window.to) },
    band: Math.min(24, pitch - 2),
    hasCaptions: isWide,
    x: (at) => plot.x + (axis.toAxis(at) - window.from) * scale,
    y: (lane) => ys[lane] ?? plot.y + 8,
    instant: (x) => axis.toTime(window.from + (x - plot.x) / scale),
    targets: [],
    taken: [],
  };
}

export function pointOf({ x, y }: DrawContext, { at, lane }: Spot): XY {
  return [x(at), y(lane)];
}

/** Clamps a time to the run's end and to just outside the plot, because very long dashed lines are slow to draw. */
export function clampedX({ x, plot, reader }: DrawContext, at: Micros): number {
  return Math.max(plot.x - 8, Math.min(x(Math.min(at, reader.chart.endsAt)), plot.x + plot.width + 8));
}

/** Writes the first text that fits into `room` and covers no other. */
export function label(
  ctx: DrawContext,
  texts: readonly string[],
  [x, y]: XY,
  room: number,
  type: CanvasTextStyle,
): void {
  if (room < type.size) return;
  for (const text of texts) {
    const width = ctx.gfx.measure(text, type);
    const box = boxAt([type.centred ? x : x + width / 2, y], width + 6, type.size);
    if (width > room || !isFree(box, ctx.taken)) continue;
    ctx.taken.push(box);
    return ctx.gfx.text(text, [x, y], type);
  }
}

export function isFree(box: Rect, others: readonly Rect[]): boolean {
  return others.every((other) => overlap(box, other) === 0);
}

export function truncateText({ gfx }: DrawContext, text: string, room: number, type: CanvasTextStyle): string {
  if (gfx.measure(text, type) <= room) return text;
  const letters = Array.from(text).slice(0, Math.ceil(room / 5));
  while (letters.length > 1 && gfx.measure(`${letters.join("")}…`, type) > room) letters.pop();
  return `${letters.join("")}…`;
}

const HIT_RADIUS = 11;

/** The event at a point; 0 if there is none. */
export function eventAt({ targets }: DrawContext, [x, y]: XY): number {
  let best = { event: 0, score: Infinity };
  for (const { from, to, event, rank } of targets) {
    const [dx, dy] = [to[0] - from[0], to[1] - from[1]];
    const part = Math.max(0, Math.min(1, ((x - from[0]) * dx + (y - from[1]) * dy) / (dx * dx + dy * dy) || 0));
    const distance = Math.hypot(from[0] + part * dx - x, from[1] + part * dy - y);
    if (distance <= HIT_RADIUS && distance + rank <= best.score) best = { event, score: distance + rank };
  }
  return best.event;
}

/** The first wording that fits, or else the last. */
export function longestFitting(
  gfx: Renderer,
  wordings: readonly string[],
  room: number,
  type: CanvasTextStyle,
): string {
  return wordings.find((text) => gfx.measure(text, type) <= room) ?? wordings.at(-1) ?? "";
}
