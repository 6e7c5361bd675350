/**
 * A linearizability model of one key, with the conditional writes that locks use. It suits Redis, whose keys are
 * independent.
 */
import { unreachable } from "../base/assert.ts";
import type { SequentialModel } from "../check/linearizability.ts";

export type RegisterInput =
  | { readonly type: "get"; readonly key: string }
  | { readonly type: "set"; readonly key: string; readonly value: string }
  /** SET NX: sets the key only if it does not exist. */
  | { readonly type: "set-nx"; readonly key: string; readonly value: string }
  | { readonly type: "delete"; readonly key: string }
  /** Deletes the key only if it has this value, which is how a token lock is released. */
  | { readonly type: "delete-if"; readonly key: string; readonly value: string }
  | { readonly type: "get-set"; readonly key: string; readonly value: string };

/**
 * `value` answers get and get-set. `done` says whether another operation changed anything, and is true for a plain set.
 */
export type RegisterOutput =
  { readonly type: "value"; readonly value: string | null } | { readonly type: "done"; readonly done: boolean };

/** Null when the key is not there. */
interface Value {
  readonly value: string | null;
}

export const REGISTER_MODEL: SequentialModel<Value, RegisterInput, RegisterOutput> = {
  initial: { value: null },
  step(state, input, output) {
    const [after, answer] = apply(state.value, input);
    if (output !== null && !agree(output, answer)) return null;
    return after === state.value ? state : { value: after };
  },
  identity: ({ value }) => (value === null ? "-" : `=${value}`),
};

/** Returns the new value and the response. */
function apply(value: string | null, input: RegisterInput): readonly [string | null, RegisterOutput] {
  const done = (after: string | null, did: boolean) => [after, { type: "done", done: did }] as const;
  switch (input.type) {
    case "get":
      return [value, { type: "value", value }];
    case "get-set":
      return [input.value, { type: "value", value }];
    case "set":
      return done(input.value, true);
    case "set-nx":
      return value === null ? done(input.value, true) : done(value, false);
    case "delete":
      return done(null, value !== null);
    case "delete-if":
      return value === input.value ? done(null, true) : done(value, false);
    default:
      return unreachable(input);
  }
}

function agree(actual: RegisterOutput, expected: RegisterOutput): boolean {
  if (actual.type === "value") return expected.type === "value" && actual.value === expected.value;
  return expected.type === "done" && actual.done === expected.done;
}
