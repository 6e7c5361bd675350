/** The time axis shared by the catalogue's rows. The build lays it out, and the search does so again in the browser. */
import { type Micros, SECOND } from "../../../engine/index.ts";
import { ticksApart } from "../../shared/ui/ticks.ts";

/** A run this many times longer than most would dwarf the others, so it is clipped at the edge. */
const OUTLIER_FACTOR = 2;

export function axisFor(spans: readonly Micros[]): Micros {
  const most = spans.toSorted((a, b) => a - b)[Math.floor(spans.length * 0.75)] ?? SECOND;
  return Math.max(most, ...spans.filter((span) => span <= OUTLIER_FACTOR * most));
}

/** The labels are seconds without their unit, which differs by language. */
export function ticksOf(axis: Micros): { readonly x: string; readonly label: string }[] {
  return ticksApart(0, axis * 0.88, axis / 6).map((at) => ({
    x: percent(at / axis),
    label: String(at / SECOND),
  }));
}

export function percent(part: number): string {
  return `${Number((100 * part).toFixed(1))}%`;
}

/** Rounds to one decimal below 10 s, and to whole seconds from there on. */
export function roundedSeconds(span: Micros): number {
  return Number((span / SECOND).toFixed(span < 10 * SECOND ? 1 : 0));
}
