/** The strings of the story views, with the helpers that need their language. */
import { type Micros, MS, SECOND } from "../../../engine/index.ts";
import type { Localized } from "../../../engine/replay.ts";
import type { Lang } from "../../i18n/lang.ts";
import { defineMessages, localize } from "../../i18n/messages.ts";
import { useMessages } from "../../i18n/store.ts";
import { EN } from "./en.ts";
import { ZH } from "./zh.ts";

export type StoryStrings = typeof EN & { readonly lang: Lang; readonly of: (text: Localized) => string };

const withLang = (strings: typeof EN, lang: Lang): StoryStrings => ({
  ...strings,
  lang,
  of: (text) => localize(text, lang),
});

export const STORY_MESSAGES = defineMessages({ en: withLang(EN, "en"), zh: withLang(ZH, "zh-CN") });

export function useStoryStrings(): StoryStrings {
  return useMessages(STORY_MESSAGES);
}

export function formatInstant(strings: StoryStrings, at: Micros, digits: number): string {
  return strings.seconds((at / SECOND).toFixed(digits));
}

export function formatSpan(strings: StoryStrings, span: Micros): string {
  return span < SECOND ? strings.millis(Math.round(span / MS)) : formatInstant(strings, span, 0);
}
