/**
 * Tracks which trace event set each timer of a process, so that a wake-up has a cause.
 *
 * A process requests one wake, for its earliest timer, and lists its other deadlines. A timer is identified by its
 * deadline on the monotonic clock, which a pause does not move. Its cause is the event that first listed it.
 *
 * The lists mix integers, doubles and nulls, on which plain loops are faster than array methods.
 */
import type { Micros } from "../base/units.ts";

interface Timer {
  readonly endsAt: Micros;
  readonly cause: number;
}

export interface TimerCausesState extends Timer {
  readonly others: readonly Timer[];
}

const NONE: readonly Timer[] = [];
const NO_END = Number.POSITIVE_INFINITY;

export class TimerCauses {
  /** The earliest timer is stored separately: most processes have only one and reset it at every heartbeat. */
  #endsAt: Micros;
  #cause: number;
  #others: readonly Timer[];

  constructor(state?: TimerCausesState) {
    this.#endsAt = state?.endsAt ?? NO_END;
    this.#cause = state?.cause ?? 0;
    this.#others = state?.others ?? NONE;
  }

  /** The event that set the earliest timer. */
  get cause(): number {
    return this.#cause;
  }

  /**
   * Replaces the set of active timers. New ones are attributed to `cause`.
   *
   * @param paused total paused time, which converts `awake` times to monotonic ones
   */
  run(nearest: Micros | null, all: readonly Micros[] | undefined, paused: Micros, cause: number): void {
    const others = all === undefined ? NONE : this.#withCauses(all, paused, cause);
    const endsAt = (nearest ?? NO_END) + paused;
    this.#cause = this.#causeOf(endsAt) ?? cause;
    this.#endsAt = endsAt;
    this.#others = others;
  }

  state(): TimerCausesState {
    return { endsAt: this.#endsAt, cause: this.#cause, others: this.#others };
  }

  /** A process lists its timers after every input, and they have usually not changed. */
  #withCauses(all: readonly Micros[], paused: Micros, cause: number): readonly Timer[] {
    const known = this.#others;
    let same = 0;
    while (same < all.length && (all[same] as Micros) + paused === known[same]?.endsAt) same += 1;
    if (same === all.length && same === known.length) return known;
    const timers: Timer[] = [];
    for (const awake of all) timers.push({ endsAt: awake + paused, cause: this.#causeOf(awake + paused) ?? cause });
    return timers;
  }

  #causeOf(endsAt: Micros): number | undefined {
    if (endsAt === this.#endsAt) return this.#cause;
    for (const timer of this.#others) if (timer.endsAt === endsAt) return timer.cause;
    return undefined;
  }
}

/** Filters out timers that are not set. */
export function running(timers: readonly (Micros | null)[]): Micros[] {
  const set: Micros[] = [];
  for (let i = 0; i < timers.length; i += 1) {
    const at = timers[i] as Micros | null;
    if (at !== null && at !== NO_END) set.push(at);
  }
  return set;
}

/** The earliest deadline, or null if there is none. */
export function nearest(timers: readonly Micros[]): Micros | null {
  let least = NO_END;
  for (let i = 0; i < timers.length; i += 1) least = Math.min(least, timers[i] as Micros);
  return timers.length === 0 ? null : least;
}
