/** The story views' strings for the first page, which loads Chinese on demand. Other pages import `messages.ts`. */
import { type Micros, MS, SECOND } from "../../../../engine/index.ts";
import type { Localized } from "../../../../engine/api/replay.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { localize } from "../../../i18n/messages.ts";
import { useLang } from "../../../i18n/store.ts";
import { EN } from "./en.ts";

export type StoryStrings = typeof EN & { readonly lang: Lang; readonly of: (text: Localized) => string };

const loaded: Partial<Record<Lang, StoryStrings>> = {};

export function registerStrings(lang: Lang, strings: typeof EN): StoryStrings {
  return (loaded[lang] = { ...strings, lang, of: (text) => localize(text, lang) });
}

export const ENGLISH = registerStrings("en", EN);

/** English stands in while the page's language is not loaded. */
export function useStoryStrings(): StoryStrings {
  return loaded[useLang()] ?? ENGLISH;
}

export function formatInstant(strings: StoryStrings, at: Micros, digits: number): string {
  return strings.seconds((at / SECOND).toFixed(digits));
}

export function formatSpan(strings: StoryStrings, span: Micros): string {
  return span < SECOND ? strings.millis(Math.round(span / MS)) : formatInstant(strings, span, 0);
}
