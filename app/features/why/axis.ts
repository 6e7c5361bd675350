/**
 * From time to paper. A chain of causes is milliseconds of messages with seconds of waiting between: for an answer the
 * axis bends, so that both can be read at once. Zooming and dragging move a window over the paper.
 */
import { median, pairs, sum } from "d3-array";
import { scaleLinear } from "d3-scale";
import type { Answer, Reader, Stretch } from "../../../engine/explain.ts";
import { type Micros, MS } from "../../../engine/index.ts";

export interface Axis {
  readonly paper: (at: Micros) => number;
  readonly instant: (paper: number) => Micros;
  /** The instants at which it bends, and the stretches that are shortened. */
  readonly knots: readonly Micros[];
  readonly rushed: readonly Stretch[];
}

export const STRAIGHT: Axis = { paper: (at) => at, instant: (paper) => paper, knots: [], rushed: [] };

/** In flights of a message: a wait that is longer is shortened. */
const WAIT_FLIGHTS = 8;

/** The axis on which an answer reads best, and the stretch that it takes. */
export function axisFor(reader: Reader, { steps, chains }: Answer, now: Micros): { axis: Axis; shown: Stretch } {
  const messages = chains.flat().flatMap((link) => reader.messageOf(link) ?? []);
  const flight = Math.max(MS / 10, median(messages, ({ leftAt, endsAt }) => endsAt - leftAt) ?? 10 * MS);
  const links = chains.flatMap((chain) => chain.filter((link, i) => i === 0 || reader.type(link) !== "woke"));
  const instants = [...steps.map(({ at }) => at), ...links.map((link) => reader.at(link))].sort((a, b) => a - b);
  const shown = { from: (instants[0] ?? now) - flight, to: (instants.at(-1) ?? now) + 4 * flight };
  const waits = pairs(instants).filter(([from, to]) => to - from > WAIT_FLIGHTS * flight);
  const rushed = waits.map(([from, to]) => ({ from: from + flight, to: to - flight }));
  return { axis: rushed.length === 0 ? STRAIGHT : bent(shown, rushed), shown };
}

const length = ({ from, to }: Stretch): number => to - from;

function bent(shown: Stretch, rushed: readonly Stretch[]): Axis {
  const room = (length(shown) - sum(rushed, length)) * Math.min(0.8, 0.3 * rushed.length);
  // By their roots: the longer wait stays the wider, and the shorter can still be seen.
  const roots = sum(rushed, (wait) => Math.sqrt(length(wait)));
  const slopes = rushed.map((wait) => Math.min(1, room / roots / Math.sqrt(length(wait))));
  const outside = Math.min(...slopes);
  const knots = [shown.from, ...rushed.flatMap(({ from, to }) => [from, to]), shown.to];
  const times = [shown.from - length(shown), ...knots, shown.to + length(shown)];
  const all = [outside, 1, ...slopes.flatMap((slope) => [slope, 1]), outside];
  let paper = 0;
  const scale = scaleLinear(times, [0, ...pairs(times).map(([from, to], i) => (paper += (to - from) * (all[i] ?? 1)))]);
  const [before, after] = [
    { from: -Infinity, to: shown.from },
    { from: shown.to, to: Infinity },
  ];
  return { paper: scale, instant: (place) => scale.invert(place), knots, rushed: [before, ...rushed, after] };
}
