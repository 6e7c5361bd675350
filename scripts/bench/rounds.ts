/** Measures the sides of a comparison in alternating rounds, so that a change in the machine's load affects all alike. */
import type { Measurement } from "./benchmark.ts";

export type Side = (round: number) => Promise<Measurement>;

/** A side's measurement of each round, or the error that stopped it. */
export type Samples = readonly Measurement[] | Error;

/**
 * Runs one measurement at a time. Each round starts with the next side, so that none is always first. A side that fails
 * is left out of the remaining rounds. If the first side fails, the comparison ends.
 */
export async function alternate(sides: readonly Side[], rounds: number): Promise<readonly Samples[]> {
  const states = sides.map((measure) => ({ measure, samples: [] as Measurement[], error: null as Error | null }));
  for (let round = 0; round < rounds; round += 1) {
    const first = round % states.length;
    for (const state of [...states.slice(first), ...states.slice(0, first)]) {
      if (state.error !== null || states[0]?.error !== null) continue;
      try {
        state.samples.push(await state.measure(round));
      } catch (error) {
        state.error = error instanceof Error ? error : new Error(String(error));
      }
    }
  }
  return states.map(({ samples, error }) => error ?? samples);
}
