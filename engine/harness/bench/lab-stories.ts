/**
 * Measures how long each lock story takes to simulate, headless and in this thread.
 *
 * For the cold measurement, each story runs once, in catalogue order, in a fresh process, as it would for a user. The
 * warm measurement follows two more rounds, after which V8 has finished optimising.
 */
import { LAB_CASES } from "../../labs/all-cases.ts";
import type { LabCase } from "../../labs/story.ts";
import { runLabCase } from "../../verify/lab-case.ts";
import { type Measurement, median, stopwatch } from "./benchmark.ts";

const WARMING_ROUNDS = 2;
const WARM_ROUNDS = 5;
const SHOWN = 12;

interface StoryTiming {
  readonly id: string;
  readonly first: number;
  readonly warm: number;
}

export function measureLabCases(what: "median" | "worst" | "first"): Measurement {
  const first = new Map(LAB_CASES.map((story) => [story.id, timeOf(story)]));
  const rounds = Array.from(
    { length: what === "first" ? 0 : WARMING_ROUNDS + WARM_ROUNDS },
    () => new Map(LAB_CASES.map((story) => [story.id, timeOf(story)])),
  ).slice(WARMING_ROUNDS);
  const timed = LAB_CASES.map(({ id }): StoryTiming => {
    const times = rounds.map((round) => round.get(id) ?? 0);
    return { id, first: first.get(id) ?? 0, warm: times.length === 0 ? 0 : median(times) };
  });
  const metric = ({ first: cold, warm }: StoryTiming): number => (what === "first" ? cold : warm);
  const slowest = timed.toSorted((a, b) => metric(b) - metric(a));
  const over = slowest.filter((one) => metric(one) > 50).length;
  const named = slowest.slice(0, SHOWN).map((one) => `${one.id} ${metric(one).toFixed(0)}`);
  const value = what === "worst" ? Math.max(...timed.map(metric)) : median(timed.map(metric));
  return { value, note: `${timed.length} stories, ${over} over 50; ${named.join(", ")}` };
}

/** Milliseconds per simulated minute, or for the whole story if it is shorter than a minute. */
function timeOf(story: LabCase): number {
  const spent = stopwatch();
  runLabCase(story);
  return spent() / Math.max(1, story.endsAt / 60);
}
