/** The time axis that the rows of a list share. The build lays it out, and the search does so again. */
import { type Micros, SECOND } from "../../../engine/index.ts";
import { ticksApart } from "../../shared/ui/ticks.ts";

/** A run that is so many times longer than most would leave nothing to see of them: it goes on past the edge. */
const OUTLIER = 2;

export function axisFor(spans: readonly Micros[]): Micros {
  const most = spans.toSorted((a, b) => a - b)[Math.floor(spans.length * 0.75)] ?? SECOND;
  return Math.max(most, ...spans.filter((span) => span <= OUTLIER * most));
}

export function ticksOf(axis: Micros): { readonly x: string; readonly label: string }[] {
  return ticksApart(0, axis * 0.88, axis / 6).map((at) => ({
    x: percent(at / axis),
    label: at === 0 ? "0" : `${at / SECOND} s`,
  }));
}

export function percent(part: number): string {
  return `${Number((100 * part).toFixed(2))}%`;
}

/** Whole from ten on. */
export function seconds(span: Micros): number {
  return Number((span / SECOND).toFixed(span < 10 * SECOND ? 1 : 0));
}
