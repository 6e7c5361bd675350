/**
 * The clocks of one process: an offset, a drift in millionths and jumps of the calendar clock, over virtual time.
 *
 * `mono` is piecewise linear in virtual time and never goes back; a change of drift starts a new piece.
 */
import { type Micros, MILLION } from "../base/units.ts";
import type { Stamp } from "./process.ts";

/** The initial wall clock of every process. The value only has to look like a date. */
export const WALL_AT_START: Micros = 1_800_000_000_000_000;

export interface ClockState {
  readonly baseAt: Micros;
  readonly baseMono: Micros;
  readonly driftPpm: number;
  readonly wallOffset: Micros;
  /** Total time spent paused, on this clock. */
  readonly paused: Micros;
  readonly pausedSince: Micros | null;
  /** Awake time stands still until this monotonic time. `paused` already includes the whole skip. */
  readonly skipsUntil?: Micros;
}

export class ProcessClock {
  #state: ClockState;
  readonly #stamp: Stamp = { mono: 0, wall: 0, awake: 0 };

  constructor(state: ClockState) {
    this.#state = state;
  }

  static started(at: Micros, wallOffset: Micros): ProcessClock {
    return new ProcessClock({ baseAt: at, baseMono: 0, driftPpm: 0, wallOffset, paused: 0, pausedSince: null });
  }

  /** Returns the same object on every call, to avoid allocation. */
  stamp(at: Micros): Stamp {
    const { paused, wallOffset, skipsUntil = 0 } = this.#state;
    const mono = this.mono(at);
    const stamp = this.#stamp;
    stamp.mono = mono;
    stamp.wall = mono + wallOffset;
    stamp.awake = Math.max(mono, skipsUntil) - paused;
    return stamp;
  }

  mono(at: Micros): Micros {
    const { baseAt, baseMono, driftPpm } = this.#state;
    const span = at - baseAt;
    return baseMono + span + (driftPpm === 0 ? 0 : Math.floor((span * driftPpm) / MILLION));
  }

  /** The first virtual instant at which the process's awake time is at least `awake`. */
  instantOf(awake: Micros): Micros {
    const { baseAt, baseMono, driftPpm, paused } = this.#state;
    const span = awake + paused - baseMono;
    if (driftPpm === 0 || span <= 0) return baseAt + Math.max(0, span);
    let at = baseAt + Math.ceil((span * MILLION) / (MILLION + driftPpm));
    while (this.mono(at) < awake + paused) at += 1;
    return at;
  }

  drift(at: Micros, driftPpm: number): void {
    this.#state = { ...this.#state, baseMono: this.mono(at), baseAt: at, driftPpm };
  }

  jump(by: Micros): void {
    this.#state = { ...this.#state, wallOffset: this.#state.wallOffset + by };
  }

  /** Stops awake time between two virtual instants. */
  skip(at: Micros, until: Micros): void {
    const skipsUntil = this.#afterSkip(until);
    this.#state = { ...this.#state, skipsUntil, paused: this.#state.paused + skipsUntil - this.#afterSkip(at) };
  }

  isSkipping(at: Micros): boolean {
    const { skipsUntil } = this.#state;
    return skipsUntil !== undefined && this.mono(at) < skipsUntil;
  }

  #afterSkip(at: Micros): Micros {
    return Math.max(this.mono(at), this.#state.skipsUntil ?? 0);
  }

  pause(at: Micros): void {
    this.#state = { ...this.#state, pausedSince: this.#afterSkip(at) };
  }

  resume(at: Micros): void {
    const { paused, pausedSince } = this.#state;
    this.#state = {
      ...this.#state,
      paused: paused + this.#afterSkip(at) - (pausedSince ?? this.#afterSkip(at)),
      pausedSince: null,
    };
  }

  state(): ClockState {
    return this.#state;
  }
}
