/** The checkpoints of one branch: when to take the next one, and which to evict. */
import type { Recorded } from "../bus/command.ts";
import { divergenceOf } from "./branches.ts";
import type { Checkpoint } from "./execution.ts";
import { comparePositions, isAtOrBefore, NO_LIMIT } from "./position.ts";

/** Replaying this many events takes about 15 ms. A checkpoint costs as much as 300 events. */
const CHECKPOINT_EVENTS = 8_000;
/**
 * A checkpoint copies every connection, watch and pending event. Large ones are spaced further apart, or their total
 * cost would be the product of the run's length and its number of clients.
 */
const EVENTS_PER_COPIED_ITEM = 30;
const CHECKPOINTS_MAX = 64;
/** A user's program is slower to replay, and each checkpoint has a copy of every client's memory. */
export const FOR_GUESTS = { every: 100, max: 16 };
/** Checkpoints this close to the last one added are not evicted, because users tend to seek nearby. */
const CHECKPOINTS_NEAR = 4;

export class Checkpoints {
  readonly #every: number | undefined;
  readonly #max: number;
  /** In order of position. */
  #checkpoints: Checkpoint[] = [];
  /** Caches an event range in which no checkpoint is due, because `isDue` is called after every round. */
  #notDueFrom = 0;
  #notDueUntil = 0;

  /** @param every a fixed interval in events */
  constructor(every?: number, max = CHECKPOINTS_MAX) {
    this.#max = max;
    this.#every = every;
  }

  get all(): readonly Checkpoint[] {
    return this.#checkpoints;
  }

  isDue(n: number): boolean {
    if (n >= this.#notDueFrom && n < this.#notDueUntil) return false;
    const before = this.#checkpoints.findLast((checkpoint) => checkpoint.position.n <= n);
    this.#notDueFrom = before?.position.n ?? 0;
    const interval = this.#every ?? Math.max(CHECKPOINT_EVENTS, EVENTS_PER_COPIED_ITEM * (before?.copiedItems ?? 0));
    this.#notDueUntil = this.#notDueFrom + interval;
    return n >= this.#notDueUntil;
  }

  add(checkpoint: Checkpoint): void {
    const at = this.#checkpoints.findLastIndex(({ position }) => comparePositions(position, checkpoint.position) <= 0);
    this.#checkpoints.splice(at + 1, 0, checkpoint);
    this.#notDueUntil = 0;
    if (this.#checkpoints.length <= this.#max) return;
    // Evict the checkpoint whose neighbours are closest together, so that the rest stay evenly spread.
    const gaps = this.#checkpoints.map((_, i, { [i - 1]: before, [i + 1]: after }) =>
      after === undefined || Math.abs(i - at) < CHECKPOINTS_NEAR
        ? NO_LIMIT
        : after.position.n - (before?.position.n ?? 0),
    );
    this.#checkpoints.splice(gaps.indexOf(Math.min(...gaps)), 1);
  }

  /** On a switch between command logs, drops the checkpoints after the first command in which they differ. */
  keepShared(one: readonly Recorded[], other: readonly Recorded[]): void {
    const divergence = divergenceOf(one, other);
    if (divergence !== null)
      this.#checkpoints = this.#checkpoints.filter(({ position }) => isAtOrBefore(position, divergence));
    this.#notDueUntil = 0;
  }
}
