/**
 * Which event set each timer of a process, so that what wakes it has a cause.
 *
 * A process asks for one wake, that of its nearest timer, and names the others with it. A timer is known by its end on the
 * monotonic clock, which a pause does not move; it was set by the event at which that end was first named.
 */
import type { Micros } from "../base/units.ts";

interface Timer {
  readonly endsAt: Micros;
  readonly cause: number;
}

export interface TimersState extends Timer {
  readonly others: readonly Timer[];
}

const NONE: readonly Timer[] = [];
const NO_END = Number.POSITIVE_INFINITY;

export class Timers {
  /** The nearest stands apart: most processes have no other, and set it anew at every heartbeat. */
  #endsAt: Micros;
  #cause: number;
  #others: readonly Timer[];

  constructor(state?: TimersState) {
    this.#endsAt = state?.endsAt ?? NO_END;
    this.#cause = state?.cause ?? 0;
    this.#others = state?.others ?? NONE;
  }

  /** The event that set the nearest. */
  get cause(): number {
    return this.#cause;
  }

  /**
   * These run, and no others; those that are new were set by `cause`.
   *
   * @param paused what turns their awake times into monotonic ones
   */
  run(nearest: Micros | null, all: readonly Micros[] | undefined, paused: Micros, cause: number): void {
    const others = all?.map((awake) => ({ endsAt: awake + paused, cause: this.#causeOf(awake + paused) ?? cause }));
    const endsAt = (nearest ?? NO_END) + paused;
    this.#cause = this.#causeOf(endsAt) ?? cause;
    this.#endsAt = endsAt;
    this.#others = others ?? NONE;
  }

  state(): TimersState {
    return { endsAt: this.#endsAt, cause: this.#cause, others: this.#others };
  }

  #causeOf(endsAt: Micros): number | undefined {
    if (endsAt === this.#endsAt) return this.#cause;
    for (const timer of this.#others) if (timer.endsAt === endsAt) return timer.cause;
    return undefined;
  }
}

/** Of timers, some of which may not be set, those that run. */
export function running(timers: readonly (Micros | null)[]): Micros[] {
  return timers.filter((at): at is Micros => at !== null && at !== NO_END);
}

/** Null when there is none. */
export function nearest(timers: readonly Micros[]): Micros | null {
  return timers.length === 0 ? null : timers.reduce((least, at) => Math.min(least, at));
}
