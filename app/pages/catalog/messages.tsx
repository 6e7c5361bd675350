/**
 * The catalogue's strings. A static page contains both languages and CSS shows one, so switching needs no script and
 * the search covers both.
 */
import type { ReactNode } from "react";
import type { Localized } from "../../../engine/replay.ts";
import type { Lang } from "../../i18n/lang.ts";
import { type Language, languageOf, loadLang } from "../../i18n/language.ts";
import { localize, oneLine } from "../../i18n/messages.ts";
import { EN as EN_OF_STORY } from "../../views/story/en.ts";
import { ZH as ZH_OF_STORY } from "../../views/story/zh.ts";
import { EN } from "./en.ts";
import { ZH } from "./zh.ts";

export type CatalogStrings = typeof EN & {
  readonly view: typeof EN_OF_STORY;
  readonly sandbox: Language;
  /** Picks this language's text, without line breaks. */
  readonly of: (both: Localized) => string;
};

export type Translate<What = string> = (strings: CatalogStrings) => What;

async function whole(lang: Lang): Promise<Language> {
  await loadLang(lang);
  return languageOf(lang);
}

export const ENGLISH: CatalogStrings = {
  ...EN,
  view: EN_OF_STORY,
  sandbox: await whole("en"),
  of: (text) => oneLine(localize(text, "en")),
};
export const CHINESE: CatalogStrings = {
  ...ZH,
  view: ZH_OF_STORY,
  sandbox: await whole("zh-CN"),
  of: (text) => oneLine(localize(text, "zh-CN")),
};

export function Bilingual({ render }: { readonly render: Translate<ReactNode> }) {
  return (
    <>
      <span lang="en">{render(ENGLISH)}</span> <span lang="zh-CN">{render(CHINESE)}</span>{" "}
    </>
  );
}
