/**
 * Lays out bands on a time axis. The story's timeline (DOM), exported images and the catalogue (SVG) all draw from this.
 *
 * A band's outline shows what a client believes. Its fill shows how much of the lease is actually left.
 */
import type { Micros } from "../../../engine/index.ts";
import { isRest, lengthOf, playbackTimeAt, type TimeScale, type TimeSpan } from "../../../engine/api/replay.ts";
import type { BandKind } from "./band-kinds.ts";

/** A value from 0 to 1 that changes linearly between its breaks, and may jump at them. */
export interface Fill {
  readonly levelAt: (at: Micros) => number;
  /** A function, because most bands of a long run are too narrow to show a level. */
  readonly breaks: () => readonly Micros[];
}

export interface LaneBand extends TimeSpan {
  readonly kind: BandKind;
  readonly label: string;
  /** The trace event that began the band. */
  readonly began?: number;
  readonly fill?: Fill;
}

/** Maps times to positions, in any unit. It is linear between its breaks. */
export interface TimeAxis extends TimeSpan {
  readonly xOf: (at: Micros) => number;
  readonly breaks: readonly Micros[];
}

export interface PlacedBand<Band = LaneBand> {
  readonly band: Band;
  readonly x: number;
  readonly width: number;
  /** The label's width. It ends where the next label begins, and of two that begin together the later band's is shown. */
  readonly room: number;
  /** The corners of the fill's polygon. `y` runs from 0 at the band's top to 1 at its bottom. */
  readonly fill: readonly (readonly [x: number, y: number])[] | null;
}

export function linearAxis({ from, to }: TimeSpan, left: number, width: number): TimeAxis {
  const scale = width / Math.max(1, to - from);
  return { from, to, xOf: (at) => left + (at - from) * scale, breaks: [] };
}

/** On this axis, width is playback time, so a slowed moment is wide. */
export function playbackAxis(timeScale: TimeScale, left: number, width: number): TimeAxis {
  const scale = width / lengthOf(timeScale);
  const last = timeScale.at(-1);
  return {
    from: timeScale[0]?.from ?? 0,
    // A rest shows its instant up to the next microsecond.
    to: last === undefined ? 0 : last.to + Number(isRest(last)),
    xOf: (at) => left + playbackTimeAt(timeScale, at) * scale,
    breaks: timeScale.map(({ from }) => from),
  };
}

/** Drops the bands that are outside the axis, and clips the others to it. */
export function layoutLane<Band extends Omit<LaneBand, "kind" | "label"> & Partial<LaneBand>>(
  bands: readonly Band[],
  axis: TimeAxis,
  minWidth = 0,
): PlacedBand<Band>[] {
  const placed = bands
    .filter(({ from, to }) => to > axis.from && from < axis.to)
    .map((band) => {
      const span = { from: Math.max(band.from, axis.from), to: Math.min(band.to, axis.to) };
      const x = axis.xOf(span.from);
      const width = Math.max(minWidth, axis.xOf(span.to) - x);
      return { band, x, width, room: 0, fill: band.fill === undefined ? null : fillPolygon(band.fill, span, axis) };
    });
  // Playback can make an instant wide. Its label would lie over that of the band which it begins, so it gets no room.
  const labelled = placed.filter(({ band }) => band.label !== "" && band.to > band.from + 1).sort((a, b) => a.x - b.x);
  for (const [i, one] of labelled.entries()) one.room = Math.min(one.width, (labelled[i + 1]?.x ?? Infinity) - one.x);
  return placed;
}

function fillPolygon({ levelAt, breaks }: Fill, { from, to }: TimeSpan, axis: TimeAxis): [number, number][] {
  const inside = [...new Set([...breaks(), ...axis.breaks])].filter((at) => at > from && at < to).sort((a, b) => a - b);
  const times = [from, ...inside.flatMap((at) => [at - 1, at]), Math.max(from, to - 1)];
  return [
    [axis.xOf(from), 1],
    ...times.map((at): [number, number] => [axis.xOf(at), 1 - levelAt(at)]),
    [axis.xOf(to), 1],
  ];
}
