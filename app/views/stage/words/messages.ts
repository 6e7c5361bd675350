/** The strings of the story views in both languages. Importing this module makes Chinese available to all of them. */
import { defineMessages } from "../../../i18n/messages.ts";
import { useMessages } from "../../../i18n/store.ts";
import { ENGLISH, registerStrings, type StoryStrings } from "./strings.ts";
import { ZH } from "./zh.ts";

export const STORY_MESSAGES = defineMessages({ en: ENGLISH, zh: registerStrings("zh-CN", ZH) });

export function useStoryStrings(): StoryStrings {
  return useMessages(STORY_MESSAGES);
}
