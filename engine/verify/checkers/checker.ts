/** The interface that every property checker implements. */
import type { Micros } from "../../base/units.ts";
import type { TraceEvent } from "../../bus/events.ts";
import type { PropertyViolation } from "../scenario.ts";

export type CheckResult = PropertyViolation | "holds" | "undecided";

/** Checks one property during one run. */
export interface Checker {
  add?(traced: TraceEvent): void;
  /** Called whenever the state may have changed. Returns true to end the run, because the result is decided. */
  onStateChange?(now: Micros): boolean;
  result(end: Micros): CheckResult;
  /** How much was checked, for a report. Read after `result`. */
  readonly counts?: Readonly<Record<string, number>>;
}
