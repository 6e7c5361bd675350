/** A built page holds both languages, and its style sheet shows one: so the switch needs no script, and the search has both. */
import type { ReactNode } from "react";
import type { Localized } from "../../../engine/replay.ts";
import type { Lang } from "../../i18n/lang.ts";
import { type Language, languageOf, loadLang } from "../../i18n/language.ts";
import { localize, oneLine } from "../../i18n/messages.ts";
import { EN as EN_OF_STORY } from "../../views/story/en.ts";
import { ZH as ZH_OF_STORY } from "../../views/story/zh.ts";
import { EN } from "./en.ts";
import { ZH } from "./zh.ts";

export type Words = typeof EN & {
  readonly view: typeof EN_OF_STORY;
  readonly sandbox: Language;
  /** On one line. */
  readonly of: (both: Localized) => string;
};

export type Said<What = string> = (words: Words) => What;

async function whole(lang: Lang): Promise<Language> {
  await loadLang(lang);
  return languageOf(lang);
}

export const ENGLISH: Words = {
  ...EN,
  view: EN_OF_STORY,
  sandbox: await whole("en"),
  of: (text) => oneLine(localize(text, "en")),
};
export const CHINESE: Words = {
  ...ZH,
  view: ZH_OF_STORY,
  sandbox: await whole("zh-CN"),
  of: (text) => oneLine(localize(text, "zh-CN")),
};

export function Both({ say }: { readonly say: Said<ReactNode> }) {
  return (
    <>
      <span lang="en">{say(ENGLISH)}</span> <span lang="zh-CN">{say(CHINESE)}</span>{" "}
    </>
  );
}
