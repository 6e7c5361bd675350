/** Tracks leadership intervals. Two can overlap, because a partitioned leader does not know that it was replaced. */
import type { Micros } from "../../base/units.ts";
import type { ProcessId } from "../../sim/command.ts";
import type { LeadershipInterval } from "../../trace/view.ts";

const NONE = Number.POSITIVE_INFINITY;

export class Leaderships {
  readonly #leaderships: LeadershipInterval[];
  #changedFrom = NONE;

  constructor(leaderships: readonly LeadershipInterval[] = []) {
    this.#leaderships = [...leaderships];
  }

  begin(leader: ProcessId, term: number, at: Micros): void {
    this.#changedFrom = Math.min(this.#changedFrom, this.#leaderships.length);
    this.#leaderships.push({ leader, term, from: at, to: null });
  }

  end(leader: ProcessId, at: Micros): void {
    const last = this.#leaderships.findLastIndex(
      (leadership) => leadership.leader === leader && leadership.to === null,
    );
    const leadership = this.#leaderships[last];
    if (leadership === undefined) return;
    this.#leaderships[last] = { ...leadership, to: at };
    this.#changedFrom = Math.min(this.#changedFrom, last);
  }

  get all(): readonly LeadershipInterval[] {
    return [...this.#leaderships];
  }

  /** Returns the intervals from the first one changed since the last call, or null if none changed. */
  takeChanges(): { readonly from: number; readonly leaderships: readonly LeadershipInterval[] } | null {
    const from = this.#changedFrom;
    if (from === NONE) return null;
    this.#changedFrom = NONE;
    return { from, leaderships: this.#leaderships.slice(from) };
  }
}
