/**
 * The documented import path for the types of a lock story. They accept the format of `story-data.ts` and its
 * deprecated aliases (`engine/base/aliases.ts`). `engine/verify/lab-story.ts` runs a story.
 */
import type { EXPECTATION_TYPES } from "../base/aliases.ts";
import type { Expectation } from "./expectation.ts";
import type { LabStory, MessageMatch, StoryAction, When } from "./story-data.ts";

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

interface LabStoryInput extends Omit<LabStory, "steps" | "expect"> {
  readonly steps: readonly StoryStepInput[];
  readonly expect: readonly (Expectation | DeprecatedExpectation)[];
}

export type { LabStoryInput as LabStory, StoryActionInput as StoryAction, StoryStepInput as StoryStep, When };
/** @deprecated Use `StoryAction`. */
export type Deed = StoryActionInput;
