/** Judges a chain's steps. The chain only identifies the cause, and the trace says whose it is and how far it has come. */
import type { Claim } from "./agreement.ts";
import type { Shown } from "./shown.ts";

/** The test gives null if the words name the wrong process or value. */
export type StepRule<Progress> = readonly [RegExp, (progress: Progress, ...parts: string[]) => boolean | null];

export interface StepRules<Progress> {
  /** Each test tells whether the step has happened. */
  readonly exact: readonly StepRule<Progress>[];
  /** Each test holds for a step that is done, and may hold before that. */
  readonly early: readonly StepRule<Progress>[];
  /** The words of a step that is stuck or has failed. */
  readonly setbacks: readonly StepRule<Progress>[];
}

export const given = (isNamedRight: boolean, hasHappened: boolean): boolean | null =>
  isNamedRight ? hasHappened : null;

/** Words that no rule knows are false, whatever the state of their step. */
export function judgeSteps<Progress>(steps: Shown["steps"], progress: Progress, rules: StepRules<Progress>): Claim[] {
  return steps.map(({ state, text }): Claim => {
    const verdict = (some: readonly StepRule<Progress>[]): boolean | null => {
      const [pattern, test] = some.find(([one]) => one.exec(text)?.[0] === text) ?? [];
      return test?.(progress, ...(pattern?.exec(text)?.slice(1) ?? [])) ?? null;
    };
    const isDone = state === "done";
    const early = verdict(rules.early);
    const hasStopped = state === "stuck" || state === "failed";
    const isTrue =
      verdict(rules.exact) === isDone ||
      early === true ||
      (early === false && !isDone) ||
      (hasStopped && verdict(rules.setbacks) === true);
    return [`${state}: ${text}`, isTrue];
  });
}
