/**
 * The catalogue's strings. A static page contains both languages and CSS shows one, so switching needs no script and
 * the search covers both.
 */
import type { ReactNode } from "react";
import type { Localized } from "../../../engine/api/replay.ts";
import type { Lang } from "../../i18n/lang.ts";
import { type Language, languageOf, loadLang } from "../../i18n/language.ts";
import { localize, oneLine } from "../../i18n/messages.ts";
import { STORY_MESSAGES } from "../../views/stage/words/messages.ts";
import type { StoryStrings } from "../../views/stage/words/strings.ts";
import { EN } from "./en.ts";
import { ZH } from "./zh.ts";

export type CatalogStrings = typeof EN & {
  readonly view: StoryStrings;
  readonly sandbox: Language;
  /** Picks this language's text, without line breaks. */
  readonly of: (both: Localized) => string;
};

export type Translate<What = string> = (strings: CatalogStrings) => What;

async function stringsOf(lang: Lang, own: typeof EN): Promise<CatalogStrings> {
  await loadLang(lang);
  return { ...own, view: STORY_MESSAGES[lang], sandbox: languageOf(lang), of: (text) => oneLine(localize(text, lang)) };
}

export const ENGLISH = await stringsOf("en", EN);
export const CHINESE = await stringsOf("zh-CN", ZH);

export function Bilingual({ render }: { readonly render: Translate<ReactNode> }) {
  return (
    <>
      <span lang="en">{render(ENGLISH)}</span> <span lang="zh-CN">{render(CHINESE)}</span>{" "}
    </>
  );
}
