/** Translates a listing's comments for display. The files stay in English, because diffs and compilers read them. */
import type { Lang } from "../../../../i18n/lang.ts";
import { CHINESE_COMMENTS } from "./comments-zh.ts";

/** Matches the text of a line comment or a block comment. A `#` or `//` between quotes starts none. */
export const COMMENT = /(?<=^(?:[^'"]|'[^']*'|"[^"]*")*?(?:^|\s)(?:\/\/|#) ).+$|(?<=\/\* ).+?(?= \*\/)/u;

export function localizeComment(line: string, lang: Lang): string {
  return lang === "en" ? line : line.replace(COMMENT, (comment) => CHINESE_COMMENTS[comment] ?? comment);
}
