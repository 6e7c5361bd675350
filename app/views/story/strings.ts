/** The story view's words. Both languages come with the first picture; the sandbox's dictionaries are ten times as large. */
import { create } from "zustand";
import { type Micros, MS, SECOND } from "../../../engine/index.ts";
import type { Localized } from "../../../engine/replay.ts";
import { type Lang, pickLang } from "../../i18n/lang.ts";
import { EN } from "./en.ts";
import { ZH } from "./zh.ts";

export type Words = typeof EN & { readonly lang: Lang; readonly of: (both: Localized) => string };

const WORDS: Readonly<Record<Lang, Words>> = {
  en: { ...EN, lang: "en", of: ([english, chinese]) => english || chinese },
  "zh-CN": { ...ZH, lang: "zh-CN", of: ([english, chinese]) => chinese || english },
};

export const askedLang = (): string | null => new URLSearchParams(location.search).get("lang");

export const useWords = create(() => WORDS[pickLang([askedLang(), ...navigator.languages])]);

/** It stands in the address, so that every way on from here keeps it. */
export function switchTo(lang: Lang): void {
  const address = new URL(location.href);
  address.searchParams.set("lang", lang);
  history.replaceState(null, "", address);
  speak(lang);
}

export function speak(lang: Lang): void {
  useWords.setState(WORDS[lang], true);
}

export function instantWords(words: Words, at: Micros, digits: number): string {
  return words.seconds((at / SECOND).toFixed(digits));
}

export function spanWords(words: Words, span: Micros): string {
  return span < SECOND ? words.millis(Math.round(span / MS)) : instantWords(words, span, 0);
}
