/** Splits a fault line into words, quoted strings and commas. */
import { FaultProblem } from "./problem.ts";

export interface FaultToken {
  /** As typed, with its quotes. */
  readonly raw: string;
  /** Without its quotes. */
  readonly text: string;
  /** What a keyword is compared with: lower case, without trailing punctuation. Null for a quoted string. */
  readonly word: string | null;
  readonly start: number;
}

// A single quote only counts if it is closed at the end of a word, because keys and "leader's" can contain one.
const TOKEN = /"([^"]*)"|[“„]([^“”]*)[”“]|['‘](.*?)['’](?=[\s,.:;]|$)|`([^`]*)`|(#.*)|[,，]|[^\s,，"“”]+|(\S)/gu;
const INVISIBLE = /[\u200b-\u200d\u2060\ufeff]/gu;
const LIST_MARKER = /^\s*(?:[-*•]|\d+[.)])\s+/u;

/** @returns the line without its comment and its final full stop, and its tokens */
export function tokenize(line: string): { readonly text: string; readonly tokens: readonly FaultToken[] } {
  const visible = line
    .replace(INVISIBLE, "")
    .replace(/^\s*\/\/.*/u, "")
    .replace(LIST_MARKER, "");
  const comment = [...visible.matchAll(TOKEN)].find((match) => match[5] !== undefined);
  const text = visible
    .slice(0, comment?.index)
    .trim()
    .replace(/\s*[.;。]$/u, "");
  return { text, tokens: Array.from(text.matchAll(TOKEN), tokenOf) };
}

function tokenOf({
  0: raw,
  1: double,
  2: curly,
  3: single,
  4: backtick,
  6: stray,
  index: start,
}: RegExpExecArray): FaultToken {
  if (stray !== undefined) throw new FaultProblem(`The quote ${stray} is not closed.`);
  const quoted = double ?? curly ?? single ?? backtick;
  if (quoted !== undefined) return { raw, text: quoted, word: null, start };
  const word = raw
    .toLowerCase()
    .replace(/(?<=.)[:;]$/u, "")
    .replace("，", ",")
    .replace("’", "'");
  return { raw, text: raw, word, start };
}
