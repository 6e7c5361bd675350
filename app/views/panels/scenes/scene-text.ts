import type { ProcessId, RunScene } from "../../../../engine/index.ts";
import type { Fact } from "../../../../engine/replay.ts";
import type { Language } from "../../../i18n/language.ts";
import type { SceneMessages } from "./messages.ts";

/** The text for one scene of the user's own run, in the page's language. */
export interface SceneText {
  readonly title: string;
  readonly body?: string | undefined;
  /** The facts that the text states. Tests check each against a replay of the same run. */
  readonly claims?: readonly Fact[];
  /** Ids of related stories. */
  readonly related?: readonly string[];
  /** Label of the button that explains the scene's causes. */
  readonly why?: string;
  /** Label of the button that branches the run without this fault. */
  readonly whatIf?: string;
}

export interface SceneContext extends RunScene {
  readonly who: ProcessId;
  readonly name: string;
  /** True if this user caused the scene, rather than a story or the author of a shared link. */
  readonly byUser: boolean;
  /** The dictionary's sentence for the scene's note. */
  readonly sentence: () => string;
  /** The part of that sentence that gives the reason. */
  readonly reason: () => string;
  readonly language: Language;
}

/** Keyed by scene name. */
export type SceneDescribers = Readonly<Record<string, (scene: SceneContext, messages: SceneMessages) => SceneText>>;
