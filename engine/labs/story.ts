/**
 * The documented import path for the types of a lock case. They accept the format of `story-data.ts` and its
 * deprecated aliases (`engine/base/aliases.ts`). `engine/verify/lab-case.ts` runs a case.
 */
import type { EXPECTATION_TYPES } from "../base/aliases.ts";
import type { Expectation } from "./expectation.ts";
import type { LabCase, MessageMatch, StoryAction, When } from "./story-data.ts";

interface DeprecatedMessageMatch extends Omit<MessageMatch, "request"> {
  /** @deprecated Use `request`. */
  readonly words: string;
}

type MessageMatchInput = MessageMatch | DeprecatedMessageMatch;

type StoryActionInput =
  | StoryAction
  | { readonly do: "drop" | "lose"; readonly message: MessageMatchInput }
  | { readonly do: "delay" | "keep"; readonly message: MessageMatchInput; readonly until: number };

type StoryStepInput =
  | { readonly when: When; readonly action: StoryActionInput }
  | {
      readonly when: When;
      /** @deprecated Use `action`. */
      readonly deed: StoryActionInput;
    };

type TypeAliases = typeof EXPECTATION_TYPES;
type AliasOf<Type> = {
  [Alias in keyof TypeAliases]: TypeAliases[Alias] extends Type ? Alias : never;
}[keyof TypeAliases];

type DeprecatedExpectation<Standard = Expectation> = Standard extends { readonly type: infer Type }
  ? Omit<Standard, "type"> & {
      /** @deprecated Use `type`. */
      readonly says: Type | AliasOf<Type>;
    }
  : never;

interface LabCaseInput extends Omit<LabCase, "steps" | "expect"> {
  readonly steps: readonly StoryStepInput[];
  readonly expect: readonly (Expectation | DeprecatedExpectation)[];
}

export type { LabCaseInput as LabCase, StoryActionInput as StoryAction, StoryStepInput as StoryStep, When };
/** @deprecated Use `StoryAction`. */
export type Deed = StoryActionInput;
/** @deprecated Use `LabCase`. */
export type LabStory = LabCaseInput;
