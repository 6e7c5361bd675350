import type { Check } from "./use-check.ts";

/**
 * Where the repair on screen stands. An edit leads to `edited`, and a check leads through `searching` to one of the rest.
 *
 * - `refused`: the repair cannot be searched, for example because it does not compile.
 * - `failed`: it misses a goal, which may be known before the search ends.
 * - `crashed`: the search itself ended with an error.
 */
export type Phase = "edited" | "searching" | "refused" | "failed" | "crashed" | "solved";

export function phaseOf({ problem, judgement, pass }: Check): Exclude<Phase, "edited"> {
  if (problem) return "refused";
  if (judgement?.isSolved) return "solved";
  if (judgement?.violated ?? judgement?.shortfall ?? judgement?.isComplete) return "failed";
  return pass.status === "failed" ? "crashed" : "searching";
}
