/** Checks an `always`, `eventually` or `never` property over an interval of a run. */
import type { Micros } from "../../base/units.ts";
import { NEVER } from "../../bus/sim-process.ts";
import { holds } from "../predicate.ts";
import type { TemporalProperty } from "../scenario.ts";
import type { State } from "../state.ts";
import { TemporalMonitor } from "../temporal.ts";
import type { Checker } from "./checker.ts";

export function temporalChecker(property: TemporalProperty, state: State, startsAt: Micros): Checker {
  const from = startsAt + (property.from ?? 0);
  const until = startsAt + (property.until ?? NEVER);
  const monitor = new TemporalMonitor(property.is);
  /** The value that the interval starts with, unless an event falls on its first instant. */
  let initial: boolean | null = null;
  const observe = (now: Micros): boolean => {
    if (monitor.decidedAt !== null) return false;
    if (initial !== null && now > from) monitor.observe(from, initial);
    const value = holds(property.predicate, state);
    initial = now < from ? value : null;
    if (from <= now && now <= until) monitor.observe(now, value);
    return false;
  };
  return {
    onStateChange: observe,
    result(end) {
      observe(end);
      const isCovered = from <= Math.min(end, until) && (until <= end || until === NEVER);
      if (monitor.decidedAt === null && !isCovered) return "undecided";
      return monitor.holds ? "holds" : { rule: property.is, at: monitor.decidedAt ?? Math.min(end, until) };
    },
  };
}
