import type { ProcessId, RunScene } from "../../../../engine/index.ts";
import type { Fact, Localized } from "../../../../engine/replay.ts";
import type { Language } from "../../../i18n/language.ts";

/** A scene of the reader's own run, in words. Those that come from the dictionaries are in the page's language already. */
export interface Telling {
  readonly title: Localized | string;
  readonly words?: Localized | string | undefined;
  /** What title and words state, as a story's scene has it. The tests hold each to the film of the same run. */
  readonly says?: readonly Fact[];
  /** The stories that are like it, by id. */
  readonly like?: readonly string[];
  /** Asks for its causes; for the run without it. */
  readonly why?: Localized;
  readonly whatIf?: Localized;
}

export interface Subject extends RunScene {
  /** Its process, and what the page calls that. */
  readonly who: ProcessId;
  readonly name: string;
  /** The reader did it, and neither a story nor who sent the link. */
  readonly own: boolean;
  /** Its note's own sentence, and the reason alone. */
  readonly sentence: () => string;
  readonly reason: () => string;
  readonly language: Language;
}

/** By the name of the scene. */
export type Tellers = Readonly<Record<string, (scene: Subject) => Telling>>;
