/** Syntax highlighting with highlight.js, with only the grammars that the listings use. */
import hljs from "highlight.js/lib/core";
import bash from "highlight.js/lib/languages/bash";
import go from "highlight.js/lib/languages/go";
import java from "highlight.js/lib/languages/java";
import python from "highlight.js/lib/languages/python";
import typescript from "highlight.js/lib/languages/typescript";

hljs.registerLanguage("pseudo", python);
hljs.registerLanguage("go", go);
hljs.registerLanguage("java", java);
hljs.registerLanguage("typescript", typescript);
hljs.registerLanguage("cli", bash);

/** `kind` is null for plain text. */
export interface CodeToken {
  readonly text: string;
  readonly kind: string | null;
}

/**
 * Tokenises each line. The whole text is highlighted at once, so that multi-line comments work. The resulting HTML is
 * parsed back into tokens, because the page never sets innerHTML.
 */
export function highlightLines(code: string, language: string): readonly (readonly CodeToken[])[] {
  if (hljs.getLanguage(language) === undefined) return code.split("\n").map((text) => [{ text, kind: null }]);
  const { value } = hljs.highlight(code, { language, ignoreIllegals: true });
  const lines: CodeToken[][] = [[]];
  const open: string[] = [];
  for (const [, tag, text] of value.matchAll(/<(\/?span[^>]*)>|([^<]+)/gu)) {
    if (tag === "/span") open.pop();
    else if (tag !== undefined) open.push(/hljs-([\w-]+)/u.exec(tag)?.[1] ?? "");
    else
      for (const [i, part] of unescapeHtml(text ?? "")
        .split("\n")
        .entries()) {
        if (i > 0) lines.push([]);
        if (part !== "") lines.at(-1)?.push({ text: part, kind: open.at(-1) ?? null });
      }
  }
  return lines;
}

const ENTITIES: Readonly<Record<string, string>> = { amp: "&", lt: "<", gt: ">", quot: '"', "#x27": "'" };

function unescapeHtml(text: string): string {
  return text.replace(/&([\w#]+);/gu, (whole, name: string) => ENTITIES[name] ?? whole);
}
