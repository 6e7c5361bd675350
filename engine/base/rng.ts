/**
 * Seeded random number streams (xoroshiro128+ from `pure-rand`).
 *
 * They produce only integers, with operations that IEEE 754 defines exactly, so a seed gives the same run in every
 * browser. Each link and process has its own stream, so an extra draw in one does not affect the others.
 */
import { xoroshiro128plusFromState } from "pure-rand/generator/xoroshiro128plus";
import { mixString, mixWord } from "./hash.ts";

/** Four 32-bit words. */
export type RngState = readonly number[];

export interface Rng {
  /** A uniform integer in [0, n), for n from 1 to 2^32. */
  below(n: number): number;
  /** A uniform integer in [min, max]. */
  between(min: number, max: number): number;
  /** True with probability `perMillion` / 1,000,000. At 0 it does not advance the stream. */
  withProbability(perMillion: number): boolean;
  state(): RngState;
}

const TWO_32 = 4_294_967_296;

class Stream implements Rng {
  readonly #generator: ReturnType<typeof xoroshiro128plusFromState>;

  constructor(state: RngState) {
    this.#generator = xoroshiro128plusFromState([...state]);
  }

  below(n: number): number {
    return Math.floor(((this.#generator.next() >>> 0) * n) / TWO_32);
  }

  between(min: number, max: number): number {
    return max <= min ? min : min + this.below(max - min + 1);
  }

  withProbability(perMillion: number): boolean {
    return perMillion > 0 && this.below(1_000_000) < perMillion;
  }

  state(): RngState {
    return [...this.#generator.getState()];
  }
}

/** The stream called `name` of the run with this seed. */
export function rngFor(seed: number, name: string): Rng {
  const words = [1, 2, 3, 4].map((lane) =>
    mixString(mixWord(mixWord(lane, seed >>> 0), Math.floor(seed / TWO_32)), name),
  );
  words[0] = (words[0] ?? 0) | 1; // the generator would be stuck in the all-zero state
  return new Stream(words);
}

export function rngFromState(state: RngState): Rng {
  return new Stream(state);
}
