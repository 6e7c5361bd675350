/** Measures how long the slowest lock case takes to simulate, headless and in this thread. */
import { LAB_CASES } from "../../engine/labs/all-cases.ts";
import type { LabCase } from "../../engine/labs/case.ts";
import { runLabCase } from "../../engine/verify/lab-case.ts";
import { type Measurement, median, stopwatch } from "./benchmark.ts";

/** The first rounds are not counted, because V8 is still optimising. */
const WARMING_ROUNDS = 3;
const WARM_ROUNDS = 5;
const SHOWN = 12;

export function measureSlowestCase(): Measurement {
  const rounds = Array.from({ length: WARMING_ROUNDS + WARM_ROUNDS }, () => LAB_CASES.map(timeOf)).slice(
    WARMING_ROUNDS,
  );
  const timed = LAB_CASES.map(({ id }, i) => ({ id, ms: median(rounds.map((round) => round[i] ?? 0)) }));
  const slowest = timed.toSorted((a, b) => b.ms - a.ms).slice(0, SHOWN);
  const over = timed.filter(({ ms }) => ms > 50).length;
  const named = slowest.map(({ id, ms }) => `${id} ${ms.toFixed(0)}`);
  return { value: slowest[0]?.ms ?? 0, note: `${timed.length} stories, ${over} over 50; ${named.join(", ")}` };
}

/** Milliseconds per simulated minute, or for the whole story if it is shorter than a minute. */
function timeOf(story: LabCase): number {
  const spent = stopwatch();
  runLabCase(story);
  return spent() / Math.max(1, story.endsAt / 60);
}
