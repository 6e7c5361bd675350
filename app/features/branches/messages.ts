import { type Micros, SECOND } from "../../../engine/index.ts";
import type { Lang } from "../../i18n/lang.ts";
import { defineMessages } from "../../i18n/messages.ts";
import { STORY_MESSAGES } from "../../views/stage/words/messages.ts";
import type { StoryStrings } from "../../views/stage/words/strings.ts";
import { EN } from "./en.ts";
import { ZH } from "./zh.ts";

export type BranchStrings = typeof EN & { readonly lang: Lang; readonly stage: StoryStrings };

export const MESSAGES = defineMessages<BranchStrings>({
  en: { ...EN, lang: "en", stage: STORY_MESSAGES.en },
  zh: { ...ZH, lang: "zh-CN", stage: STORY_MESSAGES["zh-CN"] },
});

export function formatTime({ stage }: BranchStrings, at: Micros): string {
  return stage.seconds(String(Number((at / SECOND).toFixed(3))));
}
