/** How a feature declares its UI strings. They are bundled with the feature's own code. */
import type { Localized } from "../../engine/api/replay.ts";
import type { Lang } from "./lang.ts";

export type Messages<Strings> = Readonly<Record<Lang, Strings>>;

/** Both languages must have the same keys. A string with parameters is a function. */
export function defineMessages<Strings>({
  en,
  zh,
}: {
  readonly en: Strings;
  readonly zh: NoInfer<Strings>;
}): Messages<Strings> {
  return { en, "zh-CN": zh };
}

/** Story data has its text as pairs. A missing translation is an empty string. */
export function inLang([en, zh]: Localized, lang: Lang): string {
  return lang === "en" ? en : zh;
}

/** Like `inLang`, but a missing translation falls back to the other language. */
export function localize(text: Localized, lang: Lang): string {
  return inLang(text, lang) || text[0] || text[1];
}

/** Names a story by its topic and then its title. A title that the user's action has disproved is already the topic. */
export function topicAndTitle(topic: Localized, title: Localized, lang: Lang): string {
  return [...new Set([topic, title].map((text) => oneLine(localize(text, lang))))].join(" · ");
}

/** Removes the line breaks that titles have for the story page's narrow column. */
export function oneLine(title: string): string {
  return title.replaceAll(/(?<=[\u3000-\uffef])\n/g, "").replaceAll("\n", " ");
}
