/** Defines a program variant by its differences from a base program. */
import type { CommonLocals, Label, Program, ProgramStep } from "./program.ts";

type Difference<L extends CommonLocals, Request> = Partial<Program<L, Request>> & {
  readonly id: string;
  /** Steps of the base program that the variant never reaches. */
  readonly without?: readonly Label[];
};

/** The variant's `steps` are added to the base program's, replacing those with the same label. */
export function variantOf<L extends CommonLocals, Request>(
  base: Program<L, Request>,
  { steps, without = [], ...rest }: NoInfer<Difference<L, Request>>,
): Program<L, Request> {
  const kept = Object.entries(base.steps).filter(([label]) => !without.includes(label));
  return { ...base, ...rest, steps: { ...Object.fromEntries(kept), ...steps } };
}

/** A copy of a step that jumps to `to` wherever the original jumps to `from`. */
export function redirectStep<L, Request>(
  { act, then }: ProgramStep<L, Request>,
  from: Label,
  to: Label,
): ProgramStep<L, Request> {
  return {
    act,
    then: (locals, got, here) => {
      const turn = then(locals, got, here);
      return turn.to === from ? { ...turn, to } : turn;
    },
  };
}
