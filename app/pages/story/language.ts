import type { Lang } from "../../i18n/lang.ts";

/** Chinese is not among the first page's scripts. */
export async function loadStoryLang(lang: Lang): Promise<unknown> {
  return lang === "en" ? null : (await import("./chinese.ts")).STORY_MESSAGES;
}
