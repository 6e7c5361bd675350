/** Finds where a text stops being JSON. The runtimes' own messages differ, and some name no position. */

/** What people often leave in a file that they edit by hand or copy from a chat, in English and Chinese. */
export const JSON_MISTAKES = {
  "trailing-comma": ["Remove the comma before the closing bracket.", "请删除右括号前的逗号。"],
  comment: ["Remove the comment: JSON has none.", "请删除注释：JSON 不支持注释。"],
  fence: ["Remove the lines of the Markdown fence (```).", "请删除 Markdown 代码块的标记行（```）。"],
  quotes: ['Use straight double quotes (").', '请使用半角双引号（"）。'],
} as const;

export interface JsonError {
  /** From 1. */
  readonly line: number;
  readonly column: number;
  /** Whether the text is correct as far as it goes. */
  readonly isCut: boolean;
  readonly mistake: keyof typeof JSON_MISTAKES | undefined;
}

const SPACE = /[ \t\r\n]*/y;
const SCALAR = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null/y;
/** The start of a scalar, at the end of the text. */
const PARTIAL = /(?:-?\d*(?:\.\d*)?[eE]?[+-]?|t(?:ru?)?|f(?:a(?:ls?)?)?|n(?:ul?)?)$/y;
const ESCAPE = /\\(?:["\\/bfnrt]|u[\da-fA-F]{4}|(?:u[\da-fA-F]{0,3})?$)/y;
const CLOSERS: Readonly<Record<string, string>> = { "{": "}", "[": "]" };

/** Returns null for valid JSON. It builds no value, so deep nesting is harmless. */
export function jsonErrorIn(text: string): JsonError | null {
  const open: string[] = [];
  let at = 0;
  const take = (pattern: RegExp): boolean => {
    pattern.lastIndex = at;
    const isFound = pattern.test(text);
    if (isFound) at = pattern.lastIndex;
    return isFound;
  };
  const sign = (wanted: string | undefined): boolean => take(SPACE) && text[at] === wanted && (at += 1) > 0;
  const string = (): boolean => {
    if (!sign('"')) return false;
    while (text[at] !== '"') {
      if (text[at] === "\\" ? !take(ESCAPE) : !(text.charCodeAt(at) >= 0x20 && (at += 1))) return false;
    }
    return sign('"');
  };
  /** Reads up to the end of a scalar or of an empty container, through any containers that it opens. */
  const value = (): boolean => {
    for (;;) {
      if (open.at(-1) === "}" && !(string() && sign(":"))) return false;
      take(SPACE);
      const closer = CLOSERS[text[at] ?? ""];
      if (closer === undefined)
        return text[at] === '"' ? string() : (open.length === 0 || !take(PARTIAL)) && take(SCALAR);
      at += 1;
      if (sign(closer)) return true;
      open.push(closer);
    }
  };
  while (value()) {
    while (open.length > 0 && sign(open.at(-1))) open.pop();
    if (open.length === 0 && take(SPACE) && at === text.length) return null;
    if (open.length === 0 || !sign(",")) break;
  }
  let line = 1;
  for (let i = text.indexOf("\n"); i >= 0 && i < at; i = text.indexOf("\n", i + 1)) line += 1;
  return {
    line,
    column: at - (at === 0 ? -1 : text.lastIndexOf("\n", at - 1)),
    isCut: at >= text.length,
    mistake: mistakeAt(text, at),
  };
}

function mistakeAt(text: string, at: number): JsonError["mistake"] {
  const next = text.slice(at, at + 3);
  if (/^[\]}]/.test(next) && text.slice(0, at).trimEnd().endsWith(",")) return "trailing-comma";
  if (/^(?:\/[/*]|#)/.test(next)) return "comment";
  if (/^['‘’“”]/.test(next)) return "quotes";
  // A chat's answer may begin with a sentence, so the fence need not be where the JSON stops.
  return /^(?:```|~~~)/m.test(text) ? "fence" : undefined;
}
