/** The strings of the story views, with the helpers that need their language. */
import { type Micros, MS, SECOND } from "../../../engine/index.ts";
import type { Localized } from "../../../engine/replay.ts";
import type { Lang } from "../../i18n/lang.ts";
import { defineMessages, localize } from "../../i18n/messages.ts";
import { useMessages } from "../../i18n/store.ts";
import { EN } from "./en.ts";
import { ZH } from "./zh.ts";

export type Words = typeof EN & { readonly lang: Lang; readonly of: (text: Localized) => string };

const withLang = (strings: typeof EN, lang: Lang): Words => ({ ...strings, lang, of: (text) => localize(text, lang) });

export const STORY_MESSAGES = defineMessages({ en: withLang(EN, "en"), zh: withLang(ZH, "zh-CN") });

export function useWords(): Words {
  return useMessages(STORY_MESSAGES);
}

export function instantWords(words: Words, at: Micros, digits: number): string {
  return words.seconds((at / SECOND).toFixed(digits));
}

export function spanWords(words: Words, span: Micros): string {
  return span < SECOND ? words.millis(Math.round(span / MS)) : instantWords(words, span, 0);
}
