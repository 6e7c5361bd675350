/**
 * The documented import path for the types of a story with scenes. They accept the format of `story-data.ts` and its
 * deprecated aliases (`engine/base/aliases.ts`).
 */
import type { StoryStep } from "../labs/story.ts";
import type { SceneClaim } from "./claims.ts";
import type { ChapterStart, Localized, Plot, Staging, Story, StoryScene, StoryScript } from "./story-data.ts";

interface DeprecatedChapterStart extends Omit<ChapterStart, "topic" | "headingClaims"> {
  /** @deprecated Use `topic`. */
  readonly term: Localized;
  /** @deprecated Use `headingClaims`. */
  readonly headingSays?: readonly SceneClaim[];
}

interface DeprecatedScene extends Omit<StoryScene, "text" | "claims"> {
  /** @deprecated Use `text`. */
  readonly words: Localized;
  /** @deprecated Use `claims`. */
  readonly says: readonly SceneClaim[];
  /** @deprecated Use `chapter`. */
  readonly offer?: DeprecatedChapterStart;
  /** @deprecated Use `branch`. */
  readonly future?: string;
}

interface DeprecatedStaging extends Omit<Staging, "lines"> {
  readonly lines?: readonly {
    /** @deprecated Use `text`. */
    readonly words: Localized;
    readonly steps: readonly string[];
  }[];
}

interface StandardScript extends Omit<StoryScript, "scenes" | "staging"> {
  readonly scenes: readonly (StoryScene | DeprecatedScene)[];
  readonly staging?: Staging | DeprecatedStaging;
}

interface DeprecatedScript extends Omit<StandardScript, "category" | "topic" | "titleClaims"> {
  /** @deprecated Use `category`. */
  readonly part: StoryScript["category"];
  /** @deprecated Use `topic`. */
  readonly term: Localized;
  /** @deprecated Use `titleClaims`. */
  readonly titleSays?: readonly SceneClaim[];
}

interface PlotInput extends Omit<Plot, "steps"> {
  readonly steps: readonly StoryStep[];
}

type BranchSteps = Readonly<Record<string, readonly StoryStep[]>>;

interface StoryBase extends PlotInput, Pick<Story, "id"> {
  readonly reruns?: Readonly<Record<string, PlotInput>>;
  readonly script?: StandardScript | DeprecatedScript;
}

interface DeprecatedStory extends StoryBase {
  /** @deprecated Use `branches`. */
  readonly futures: BranchSteps;
}

type StoryInput = (StoryBase & { readonly branches: BranchSteps }) | DeprecatedStory;
type ScriptedStoryInput = StoryInput & Required<Pick<StoryBase, "script">>;

export type { PlotInput as Plot, ScriptedStoryInput as ScriptedStory, StoryInput as Story };
