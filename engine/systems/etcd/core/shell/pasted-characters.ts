/**
 * Cleans up pasted text: line endings, Unicode spaces, invisible characters, and lookalikes of shell syntax such as
 * curly quotes.
 */

const [ESCAPE, BELL] = ["\u001b", "\u0007"];
/** Terminal escape sequences, such as colours and window titles. */
const ESCAPES = new RegExp(`${ESCAPE}(?:\\[[0-?]*[ -/]*[@-~]|\\][^${BELL}${ESCAPE}]*(?:${BELL}|${ESCAPE}\\\\))`, "g");

/** Normalizes line endings to `\n` and strips terminal escape sequences. */
export function plainLines(text: string): string {
  return text.replace(ESCAPES, "").replace(/\r\n?|[\u0085\u2028\u2029]/g, "\n");
}

/** Word separators, including the Unicode spaces of web pages and the full-width space of CJK keyboards. */
export const isSpace = (letter: string): boolean => /[\t\v\f \u00a0\u1680\u2000-\u200a\u202f\u205f\u3000]/.test(letter);

/** Byte order marks, zero-width spaces, soft hyphens and direction marks. Outside quotes they are never intended. */
export const isInvisible = (letter: string): boolean =>
  /[\u00ad\u200b\u200e\u200f\u202a-\u202e\u2060-\u2064\u2066-\u2069\ufeff]/.test(letter);

export interface Lookalike {
  readonly sign: string;
  /** The ASCII character that it resembles. */
  readonly meant: string;
}

/** The full-width forms of ASCII characters, offset by 65,248 (0xFEE0). */
const FULL_WIDTH = /[！-～]/;
const narrow = (letter: string): string => String.fromCharCode(letter.charCodeAt(0) - 0xfee0);

/**
 * Finds a lookalike of shell syntax in the unquoted part of a word. Prose is left alone, such as an apostrophe inside a
 * word or a full-width comma in a value.
 */
export function findLookalike(bare: string, isFirst: boolean): Lookalike | null {
  const double = /^[“”„‟«»＂]|[“”„‟«»＂]$/.exec(bare)?.[0];
  if (double !== undefined) return { sign: double, meant: '"' };
  const single = /^[‘’‚‛＇]/.exec(bare)?.[0];
  if (single !== undefined) return { sign: single, meant: "'" };
  const dash = /^-?([‐-―−－]+)-?[A-Za-z]/.exec(bare);
  if (dash !== null)
    return { sign: dash[1] as string, meant: /^[－‐‑]$/.test(dash[1] as string) || bare.length === 2 ? "-" : "--" };
  const shell = /[；｜＆＄｀＜＞]/.exec(bare)?.[0];
  if (shell !== undefined) return { sign: shell, meant: narrow(shell) };
  const wide = isFirst || bare.startsWith("-") ? FULL_WIDTH.exec(bare)?.[0] : undefined;
  return wide === undefined ? null : { sign: wide, meant: narrow(wide) };
}

/** Splits a line so that the parts at odd indexes are quoted strings. A quote that is not closed is a plain character. */
function splitAtQuotes(line: string): string[] {
  const parts: string[] = [];
  // If one quote is not closed, no later one of its kind is.
  const closable = new Set(['"', "'"]);
  let from = 0;
  for (let at = 0; at < line.length; at += 1) {
    const quote = line.charAt(at);
    if (!closable.has(quote)) continue;
    let end = at + 1;
    while (end < line.length && line[end] !== quote) end += quote === '"' && line[end] === "\\" ? 2 : 1;
    if (end >= line.length) closable.delete(quote);
    else {
      parts.push(line.slice(from, at), line.slice(at, end + 1));
      [from, at] = [end + 1, end];
    }
  }
  return [...parts, line.slice(from)];
}

/** Outside quotes, replaces Unicode spaces with ASCII spaces and removes invisible characters. */
export function plainSpaces(line: string): string {
  const plain = (letter: string) => (isSpace(letter) ? " " : isInvisible(letter) ? "" : letter);
  return splitAtQuotes(line)
    .map((part, at) => (at % 2 === 1 ? part : part.replace(/[^ -~]/g, plain)))
    .join("");
}

/** Finds the first lookalike in a line that the shell has not parsed. */
export function findLookalikeInLine(line: string): Lookalike | null {
  const words = splitAtQuotes(line).flatMap((part, at) => (at % 2 === 1 ? [] : part.split(/[ ()]/)));
  return words.map((word, at) => findLookalike(word, at === 0)).find((found) => found !== null) ?? null;
}
