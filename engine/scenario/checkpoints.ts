/** The checkpoints of one future: when another is due, and which of them are kept. */
import type { Recorded } from "../sim/command.ts";
import { divergenceOf } from "./branches.ts";
import type { Checkpoint } from "./live.ts";
import { comparePositions, isOnTheWay, NO_LIMIT } from "./position.ts";

/** To replay as many takes some 15 ms; to take and keep a checkpoint costs as much as three hundred events. */
const CHECKPOINT_EVENTS = 8_000;
const CHECKPOINTS_MAX = 64;
/** So many on either side of the newest are kept: whoever goes somewhere looks round there. */
const CHECKPOINTS_NEAR = 4;

export class Checkpoints {
  readonly #every: number;
  /** In order of position. */
  #kept: Checkpoint[] = [];
  /** From a checkpoint's event on, up to another, none is due: asked after every round, the list is not looked through. */
  #calmFrom = 0;
  #calmUntil = 0;

  constructor(every = CHECKPOINT_EVENTS) {
    this.#every = every;
  }

  get all(): readonly Checkpoint[] {
    return this.#kept;
  }

  isDue(n: number): boolean {
    if (n >= this.#calmFrom && n < this.#calmUntil) return false;
    const before = this.#kept.findLast((checkpoint) => checkpoint.position.n <= n);
    this.#calmFrom = before?.position.n ?? 0;
    this.#calmUntil = this.#calmFrom + this.#every;
    return n >= this.#calmUntil;
  }

  add(checkpoint: Checkpoint): void {
    const at = this.#kept.findLastIndex(({ position }) => comparePositions(position, checkpoint.position) <= 0);
    this.#kept.splice(at + 1, 0, checkpoint);
    this.#calmUntil = 0;
    if (this.#kept.length <= CHECKPOINTS_MAX) return;
    // The one goes whose neighbours are closest together: wherever one goes, there is one not far before.
    const gaps = this.#kept.map((_, i, { [i - 1]: before, [i + 1]: after }) =>
      after === undefined || Math.abs(i - at) < CHECKPOINTS_NEAR
        ? NO_LIMIT
        : after.position.n - (before?.position.n ?? 0),
    );
    this.#kept.splice(gaps.indexOf(Math.min(...gaps)), 1);
  }

  /** One record takes the place of another: only what lies before the first command in which they differ holds for both. */
  keepShared(one: readonly Recorded[], other: readonly Recorded[]): void {
    const parting = divergenceOf(one, other);
    if (parting !== null) this.#kept = this.#kept.filter(({ position }) => isOnTheWay(position, parting));
    this.#calmUntil = 0;
  }
}
