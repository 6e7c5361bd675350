/**
 * `math.random`, using Redis's own drand48. The generator's state belongs to the server: it persists between scripts,
 * and only `math.randomseed` resets it.
 */

/** The generator's 48-bit state. */
export type RandomState = number;

export const RANDOM_START: RandomState = 0x1234abcd330e;
const MULTIPLIER = 0x5deece66dn;
const ADDEND = 0xbn;
const MASK = (1n << 48n) - 1n;
/** The exclusive upper bound of the generated integers. */
const RANGE = 2 ** 31 - 1;

export function stateFromSeed(seed: number): RandomState {
  return (seed >>> 0) * 0x10000 + 0x330e;
}

/** Returns a random number in [0, 1) and the next state. */
export function nextRandom(state: RandomState): { readonly state: RandomState; readonly value: number } {
  const next = (BigInt(state) * MULTIPLIER + ADDEND) & MASK;
  return { state: Number(next), value: (Number(next >> 17n) % RANGE) / RANGE };
}
