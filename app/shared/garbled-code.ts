import type { DecodedText } from "../../engine/index.ts";

/** Strings and escapes are matched so that a slash in one does not begin a comment. The group is a comment. */
const STRING_OR_COMMENT =
  /"(?:\\.|[^"\\\n])*"?|'(?:\\.|[^'\\\n])*'?|`(?:\\[^]|[^`\\])*`?|\\.|(\/\/.*|\/\*[^]*?(?:\*\/|$))/g;

/** Invalid bytes do no harm in a program's comments. Anywhere else, they could change a key's name. */
export function isGarbledCode({ text, isValid }: DecodedText): boolean {
  if (isValid) return false;
  const code = text.replaceAll(STRING_OR_COMMENT, (match, comment) => (comment === undefined ? match : ""));
  return text.includes("\0") || code.includes("\uFFFD");
}
