/** The temporal operators. Scenarios apply them to a whole run, and stories to one scene. */
import type { Micros } from "../base/units.ts";

export type Modality = "always" | "eventually" | "never";

export interface Temporal<Predicate> {
  readonly is: Modality;
  readonly predicate: Predicate;
}

export const always = <Predicate>(predicate: Predicate): Temporal<Predicate> => ({ is: "always", predicate });
export const eventually = <Predicate>(predicate: Predicate): Temporal<Predicate> => ({ is: "eventually", predicate });
export const never = <Predicate>(predicate: Predicate): Temporal<Predicate> => ({ is: "never", predicate });

/** Decides a temporal property from its predicate's value at each state of an interval, in order. */
export class TemporalMonitor {
  /** The time of the state that settled the result: a witness for `eventually`, a counterexample otherwise. */
  decidedAt: Micros | null = null;
  readonly #modality: Modality;

  constructor(modality: Modality) {
    this.#modality = modality;
  }

  observe(at: Micros, value: boolean): void {
    if (value !== (this.#modality === "always")) this.decidedAt ??= at;
  }

  /** The result if the interval ends at the last observed state. */
  get holds(): boolean {
    return (this.decidedAt !== null) === (this.#modality === "eventually");
  }
}
