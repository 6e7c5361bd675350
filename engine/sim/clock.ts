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
    const { paused, wallOffset } = this.#state;
    const mono = this.mono(at);
    const stamp = this.#stamp;
    stamp.mono = mono;
    stamp.wall = mono + wallOffset;
    stamp.awake = mono - paused;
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

  pause(at: Micros): void {
    this.#state = { ...this.#state, pausedSince: this.mono(at) };
  }

  resume(at: Micros): void {
    const { paused, pausedSince } = this.#state;
    this.#state = {
      ...this.#state,
      paused: paused + this.mono(at) - (pausedSince ?? this.mono(at)),
      pausedSince: null,
    };
  }

  state(): ClockState {
    return this.#state;
  }
}
