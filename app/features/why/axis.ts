/**
 * The diagram's time axis. A causal chain has milliseconds of messages separated by seconds of waiting, so the axis can
 * compress the waits to show both. Zooming and dragging move a window along the axis.
 */
import { median, pairs, sum } from "d3-array";
import { scaleLinear } from "d3-scale";
import type { ChartInterval, ChartReader, Explanation } from "../../../engine/api/explain.ts";
import { type Micros, MS } from "../../../engine/index.ts";

export interface Axis {
  readonly toAxis: (at: Micros) => number;
  readonly toTime: (toAxis: number) => Micros;
  /** The times at which the scale changes, and the intervals that are compressed. */
  readonly knots: readonly Micros[];
  readonly compressed: readonly ChartInterval[];
}

export const LINEAR: Axis = { toAxis: (at) => at, toTime: (toAxis) => toAxis, knots: [], compressed: [] };

/** A wait longer than this many message latencies is compressed. */
const WAIT_LATENCIES = 8;

/** Chooses the axis and the visible interval for an answer. */
export function axisFor(
  reader: ChartReader,
  { steps, chains }: Explanation,
  now: Micros,
): { axis: Axis; shown: ChartInterval } {
  const messages = chains.flat().flatMap((link) => reader.messageOf(link) ?? []);
  const flight = Math.max(MS / 10, median(messages, ({ leftAt, endsAt }) => endsAt - leftAt) ?? 10 * MS);
  const links = chains.flatMap((chain) => chain.filter((link, i) => i === 0 || reader.type(link) !== "woke"));
  const instants = [...steps.map(({ at }) => at), ...links.map((link) => reader.at(link))].sort((a, b) => a - b);
  const shown = { from: (instants[0] ?? now) - flight, to: (instants.at(-1) ?? now) + 4 * flight };
  const waits = pairs(instants).filter(([from, to]) => to - from > WAIT_LATENCIES * flight);
  const compressed = waits.map(([from, to]) => ({ from: from + flight, to: to - flight }));
  return { axis: compressed.length === 0 ? LINEAR : compressedAxis(shown, compressed), shown };
}

const length = ({ from, to }: ChartInterval): number => to - from;

function compressedAxis(shown: ChartInterval, compressed: readonly ChartInterval[]): Axis {
  const room = (length(shown) - sum(compressed, length)) * Math.min(0.8, 0.3 * compressed.length);
  // Widths follow the square root of each wait, so longer waits stay wider and short ones remain visible.
  const roots = sum(compressed, (wait) => Math.sqrt(length(wait)));
  const slopes = compressed.map((wait) => Math.min(1, room / roots / Math.sqrt(length(wait))));
  const outside = Math.min(...slopes);
  const knots = [shown.from, ...compressed.flatMap(({ from, to }) => [from, to]), shown.to];
  const times = [shown.from - length(shown), ...knots, shown.to + length(shown)];
  const all = [outside, 1, ...slopes.flatMap((slope) => [slope, 1]), outside];
  let toAxis = 0;
  const scale = scaleLinear(times, [
    0,
    ...pairs(times).map(([from, to], i) => (toAxis += (to - from) * (all[i] ?? 1))),
  ]);
  const [before, after] = [
    { from: -Infinity, to: shown.from },
    { from: shown.to, to: Infinity },
  ];
  return { toAxis: scale, toTime: (place) => scale.invert(place), knots, compressed: [before, ...compressed, after] };
}
