/**
 * Splits console input into commands and words, and remembers where each character was typed. The shell's own parser
 * cannot do this job: it keeps no positions, and it refuses lines that still have to be masked.
 */
import { isInvisible, isSpace } from "../systems/etcd/core/shell/pasted-characters.ts";
import type { Span } from "./passwords.ts";

/** Stands for what a shell would expand, such as `$NAME`, `$(command)`, `$$` or the signs of `{a,b}`. */
export const EXPANSION = "\0";

export interface Letter extends Span {
  readonly char: string;
  readonly variable?: string;
  /** The variable's default, or the substituted command. */
  readonly inner?: Word;
}

/** Without its quotes and escapes. */
export type Word = readonly Letter[];

export interface TypedCommand {
  readonly words: readonly Word[];
  /** The command whose output is piped into this one. */
  readonly input: TypedCommand | null;
}

const NESTED_MAX = 8;
const BRACES = /^\{[^\s{},]*,[^\s{}]*\}/;
const VARIABLE = /\$(?:([A-Za-z_]\w*)|\{([A-Za-z_]\w*)(:?[-=])?([^}\n]{0,200})\})/y;

export const textOf = (word: Word): string => word.map(({ char }) => char).join("");

export const lettersOf = (text: string, from: number): Word =>
  text.split("").map((char, i) => ({ char, from: from + i, to: from + i + 1 }));

/** A word may hold commands of its own, as after `sh -c` or in an alias. Those follow the command that has the word. */
export function withNested(commands: readonly TypedCommand[], depth = 0): TypedCommand[] {
  if (depth >= NESTED_MAX) return [...commands];
  const inside = (word: Word): Word[] => [
    ...(word.some(({ char }) => char === " ") ? [word.slice(/^\w+=/.exec(textOf(word))?.[0].length ?? 0)] : []),
    ...word.flatMap(({ inner, variable }) => (inner && variable === undefined ? [inner] : [])),
  ];
  return commands.flatMap((command) => [
    command,
    ...command.words.flatMap(inside).flatMap((letters) => withNested(commandsIn(letters), depth + 1)),
  ]);
}

/** A quote ends with its line, because pasted prose has apostrophes. */
export function commandsIn(letters: Word): TypedCommand[] {
  const text = textOf(letters);
  const commands: TypedCommand[] = [];
  let [words, word, quote] = [[] as Word[], null as Letter[] | null, ""];
  let input: TypedCommand | null = null;
  let bracesEnd = 0;
  const endWord = (): void => {
    if (word !== null) words.push(word);
    word = null;
  };
  const endCommand = (isPiped: boolean): void => {
    endWord();
    if (words.length === 0) return;
    commands.push({ words, input });
    [words, input] = [[], isPiped ? (commands.at(-1) ?? null) : null];
  };
  for (let at = 0; at < text.length; at += 1) {
    const [letter, next] = [letters[at] as Letter, letters[at + 1]];
    const { char } = letter;
    if (char === "{") bracesEnd = at + (BRACES.exec(text.slice(at, at + 100))?.[0].length ?? 0);
    const expansion = quote === "'" ? null : expansionAt(letters, text, at);
    if (char === "\n" || char === "\r") {
      quote = "";
      endCommand(false);
    } else if (char === "\\" && quote !== "'" && /^\r?\n/.test(text.slice(at + 1, at + 3))) at = text.indexOf("\n", at);
    else if (char === "\\" && next && (quote === "" || (quote === '"' && '"$`\\'.includes(next.char)))) {
      (word ??= []).push({ ...next, from: letter.from });
      at += 1;
    } else if (expansion !== null) {
      (word ??= []).push(expansion.letter);
      at = expansion.last;
    } else if (char === quote || (quote === "" && (char === '"' || char === "'"))) {
      quote = quote === "" ? char : "";
      word ??= [];
    } else if (quote !== "") (word ??= []).push(letter);
    else if (";&|()".includes(char)) endCommand(char === "|" && next?.char !== "|");
    else if (char === "<" || char === ">") {
      if (text[at - 1] !== char) endWord();
      (word ??= []).push(letter);
      if (next?.char !== char) endWord();
    } else if (isSpace(char)) endWord();
    else if (at < bracesEnd && "{,}".includes(char)) (word ??= []).push({ ...letter, char: EXPANSION });
    else if (!isInvisible(char) && !(char === "$" && next?.char === "'")) (word ??= []).push(letter);
  }
  endCommand(false);
  return commands;
}

/** @returns the letter that stands for the expansion, and the index of its last character */
function expansionAt(letters: Word, text: string, at: number): { letter: Letter; last: number } | null {
  const found = (last: number, fields: Pick<Letter, "variable" | "inner">) => ({
    letter: { char: EXPANSION, from: (letters[at] as Letter).from, to: (letters[last] as Letter).to, ...fields },
    last,
  });
  const opening = text[at] === "`" ? "`" : text.startsWith("$(", at) ? "$(" : null;
  if (opening !== null) {
    const first = at + opening.length;
    const length = text.slice(first, first + 200).search(opening === "`" ? /[`\n]/ : /[)\n]/);
    return length < 0 || text[first + length] === "\n"
      ? null
      : found(first + length, { inner: letters.slice(first, first + length) });
  }
  // `$masked-1` is what an earlier masking has made of `pa$word`.
  const [special] = (text[at] === "$" && /^\$(?:[$\d@*#!?-]|masked-\d+)/.exec(text.slice(at, at + 20))) || [];
  if (special !== undefined) return found(at + special.length - 1, {});
  VARIABLE.lastIndex = at;
  const [whole, bare, braced = "", operator, fallback = ""] = (text[at] === "$" && VARIABLE.exec(text)) || [];
  if (whole === undefined) return null;
  const last = at + whole.length - 1;
  return found(last, {
    variable: bare ?? braced,
    ...(operator && { inner: letters.slice(last - fallback.length, last) }),
  });
}
