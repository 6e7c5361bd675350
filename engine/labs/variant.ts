/** A program written as what it does otherwise than another. */
import type { CommonLocals, Label, Program, Step } from "./program.ts";

interface Difference<L extends CommonLocals, Request> extends Partial<Program<L, Request>> {
  readonly id: string;
  /** Steps of the other that this one never comes to. */
  readonly without?: readonly Label[];
}

/** Its `steps` are added to the other's, or take the place of those with the same label. */
export function variantOf<L extends CommonLocals, Request>(
  other: Program<L, Request>,
  { steps, without = [], ...rest }: NoInfer<Difference<L, Request>>,
): Program<L, Request> {
  const kept = Object.entries(other.steps).filter(([label]) => !without.includes(label));
  return { ...other, ...rest, steps: { ...Object.fromEntries(kept), ...steps } };
}

/** The same step, but where it would go on at `from` it goes on at `to`. */
export function rerouted<L, Request>({ act, then }: Step<L, Request>, from: Label, to: Label): Step<L, Request> {
  return {
    act,
    then: (locals, got, here) => {
      const turn = then(locals, got, here);
      return turn.to === from ? { ...turn, to } : turn;
    },
  };
}
