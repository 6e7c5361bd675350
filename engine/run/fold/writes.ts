/** Keeps the account's writes. Successes and failures have separate limits, so that the former push out no failure. */
import type { WriteLog } from "../../systems/contract/fold.ts";
import { type CostView, type EndedWrite, NO_COST } from "../../trace/cost.ts";
import { TrackedMap } from "../../trace/tracked-map.ts";

export interface WritesState {
  readonly all: readonly EndedWrite[];
  readonly counts: CostView["writeCounts"];
}

export const NO_WRITES: WritesState = { all: [], counts: NO_COST.writeCounts };

export class Writes implements WriteLog {
  readonly kept: TrackedMap<number, EndedWrite>;
  /** Immutable, so a change is detected by identity. */
  counts: CostView["writeCounts"];
  readonly #limit: number;
  readonly #succeeded: number[] = [];
  readonly #failed: number[] = [];

  constructor({ all, counts }: WritesState, limit: number) {
    this.kept = new TrackedMap(all);
    this.counts = counts;
    this.#limit = limit;
    for (const write of all) this.#idsLike(write).push(write.id);
  }

  add(write: EndedWrite): void {
    this.kept.put(write);
    this.counts = { ...this.counts, [write.fate]: this.counts[write.fate] + 1 };
    const ids = this.#idsLike(write);
    if (ids.push(write.id) > this.#limit) this.kept.remove(ids.shift() as number);
  }

  markApplied(id: number): void {
    const { succeeded, failed, "failed-but-applied": applied } = this.counts;
    this.counts = { succeeded, failed: failed - 1, "failed-but-applied": applied + 1 };
    const write = this.kept.get(id);
    if (write !== undefined) this.kept.put({ ...write, fate: "failed-but-applied" });
  }

  state(): WritesState {
    return { all: this.kept.all(), counts: this.counts };
  }

  #idsLike({ fate }: EndedWrite): number[] {
    return fate === "succeeded" ? this.#succeeded : this.#failed;
  }
}
