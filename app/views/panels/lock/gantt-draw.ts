/** Draws a lane per client with its believed and actual holds. A red band joins two clients that overlap. */
import { scaleLinear } from "d3-scale";
import { type LabView, type Micros, type ProcessId, SECOND } from "../../../../engine/index.ts";
import type { Palette } from "../../../shared/ui/palette.ts";
import { ticksApart } from "../../../shared/ui/ticks.ts";
import { letterOf } from "../../../playback/store/lock-facts.ts";
import { drawHolds } from "./holds-draw.ts";

export type GanttFacts = Pick<LabView, "clients" | "believed" | "held" | "overlaps">;

export interface Gantt {
  readonly lab: GanttFacts;
  readonly now: Micros;
  /** How far the run has been simulated. */
  readonly end: Micros;
  readonly from: Micros;
  readonly to: Micros;
  readonly width: number;
  readonly palette: Palette;
}

const MANY = 16;
const LANE_MAX = 26;
const LANE_MIN = 5;
/** The minimum height of a lane that shows its letter. */
const LETTERED = 12;
const AXIS = 18;
const LEFT = 30;
const RIGHT = 15;

/** All clients, or if there are too many, the last `MANY` that held the lock or thought so. */
export function lanesOf({ clients, believed, held }: GanttFacts): readonly ProcessId[] {
  if (clients.length <= MANY) return clients.map(({ id }) => id);
  const seen = new Set<ProcessId>();
  for (const { client } of [...believed, ...held].toSorted((a, b) => b.from - a.from))
    if (client !== null && seen.size < MANY) seen.add(client);
  return clients.map(({ id }) => id).filter((id) => seen.has(id));
}

export function laneHeight(lanes: number, room: number): number {
  return Math.min(LANE_MAX, Math.max(LANE_MIN, Math.floor((room - AXIS) / Math.max(1, lanes))));
}

export function ganttHeight(lanes: number, room: number, scale: number): number {
  return (lanes * laneHeight(lanes, room) + AXIS) * scale;
}

type Extent = Pick<Gantt, "from" | "to" | "width" | "palette">;

function timeScale({ from, to, width, palette: { scale } }: Extent) {
  return scaleLinear([from, to], [LEFT * scale, width - RIGHT * scale]).clamp(true);
}

/** The time at an x position, clamped to the visible range. */
export function instantAt(x: number, extent: Extent): Micros {
  return Math.round(timeScale(extent).invert(x));
}

export function drawGantt(context: CanvasRenderingContext2D, room: number, gantt: Gantt): void {
  const { lab, now, end, width, palette } = gantt;
  const { scale } = palette;
  const lanes = lanesOf(lab);
  const lane = laneHeight(lanes.length, room) * scale;
  const height = lanes.length * lane + AXIS * scale;
  const left = LEFT * scale;
  const right = width - RIGHT * scale;
  const x = timeScale(gantt);
  const row = new Map<ProcessId | null, number>(lanes.map((id, i) => [id, i]));
  context.clearRect(0, 0, width, height);
  context.textBaseline = "middle";

  context.strokeStyle = palette.line;
  context.lineWidth = 1;
  for (let i = 1; i <= lanes.length; i += 1) {
    if (lane < LETTERED * scale && i < lanes.length) continue;
    const y = Math.round(i * lane) - 0.5;
    context.beginPath();
    context.moveTo(left, y);
    context.lineTo(right, y);
    context.stroke();
  }
  if (lane >= LETTERED * scale) {
    context.fillStyle = palette.ink;
    context.font = `600 ${11 * scale}px ${palette.font}`;
    context.textAlign = "center";
    for (const [i, id] of lanes.entries()) context.fillText(letterOf(id), left / 2, i * lane + lane / 2);
  }

  context.fillStyle = palette.danger;
  context.globalAlpha = 0.1;
  for (const { first, second, from, to } of lab.overlaps) {
    const [a, b] = [row.get(first), row.get(second)];
    if (a !== undefined && b !== undefined)
      context.fillRect(
        x(from),
        Math.min(a, b) * lane,
        Math.max(2, x(to ?? end) - x(from)),
        (Math.abs(a - b) + 1) * lane,
      );
  }
  const pad = Math.max(0.5 * scale, lane * 0.16);
  const top = (client: ProcessId | null): number | null =>
    row.has(client) ? (row.get(client) ?? 0) * lane + pad : null;
  drawHolds(context, lab, { end, x, top, height: lane - 2 * pad, words: () => [], palette });
  // Dim the part after the playhead.
  context.fillStyle = palette.raised;
  context.globalAlpha = 0.55;
  context.fillRect(x(now), 0, width, lanes.length * lane);
  context.globalAlpha = 1;

  axis(context, gantt, x, lanes.length * lane);
  const nowX = Math.round(x(now)) + 0.5;
  context.strokeStyle = palette.ink;
  context.beginPath();
  context.moveTo(nowX, 0);
  context.lineTo(nowX, lanes.length * lane);
  context.stroke();
}

function axis(
  context: CanvasRenderingContext2D,
  { from, to, width, palette }: Gantt,
  x: (at: Micros) => number,
  y: number,
): void {
  const { scale } = palette;
  const room = (width - (LEFT + RIGHT) * scale) / (52 * scale);
  context.font = `${10 * scale}px ${palette.font}`;
  context.fillStyle = palette["ink-3"];
  context.textAlign = "center";
  for (const at of ticksApart(0, to - from, (to - from) / Math.max(1, room)))
    context.fillText(`${at / SECOND} s`, x(from + at), y + (AXIS * scale) / 2 + 1);
}
