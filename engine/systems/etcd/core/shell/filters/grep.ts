import { fromText } from "../../api/bytes.ts";
import { type Filter, joinLines, linesOf, type Options, optionsOf, Unsupported } from "./filter.ts";
import { compile, type Dialect, isWordAt, positionsIn } from "./pattern.ts";

const LONG = {
  color: "s",
  text: "a",
  count: "c",
  quiet: "q",
  regexp: "e",
  "ignore-case": "i",
  "invert-match": "v",
  "only-matching": "o",
  "extended-regexp": "E",
  "line-buffered": "s",
};

export const grep: Filter = (args, { read, spend, isStrict }) => {
  const { given, words } = optionsOf(args, "EFivocqnwxase:m:A:B:C:", LONG);
  const has = (letter: string): boolean => given.has(letter);
  const numberOf = (letter: string): number => Number((given.get(letter) ?? given.get("C"))?.at(-1) ?? 0);
  const sources = given.get("e") ?? words.slice(0, 1);
  if (sources.length === 0) return { stdout: "", code: 2, error: "Usage: grep [OPTION]... PATTERNS [FILE]..." };
  if (isStrict) refuseOtherOptions(args, given);
  const syntax = has("F") ? "fixed" : has("E") ? "extended" : "basic";
  const dialect: Dialect = { syntax, ignoresCase: has("i"), isStrict, spend };
  const patterns = sources.flatMap((one) => fromText(one).split("\n")).map((one) => compile(one, dialect));
  const canBegin = (line: string, at: number): boolean => (has("x") ? at === 0 : !has("w") || !isWordAt(line, at - 1));
  const canEnd = (line: string, at: number): boolean =>
    has("x") ? at === line.length : !has("w") || !isWordAt(line, at);
  function endsOf(line: string, starts: readonly number[]): number[] {
    const from = new Set(starts.filter((at) => canBegin(line, at)));
    return patterns.flatMap((pattern) => [...pattern(line, from)]).filter((at) => canEnd(line, at));
  }
  function matches(line: string): boolean {
    spend(line.length);
    return endsOf(line, positionsIn(line)).length > 0;
  }
  function partsOf(line: string): string[] {
    const parts: string[] = [];
    for (let at = 0; at < line.length;) {
      const end = endsOf(line, [at]).reduce((longest, one) => Math.max(longest, one), at);
      if (end > at) parts.push(line.slice(at, end));
      at = Math.max(end, at + 1);
    }
    return parts;
  }

  const lines = linesOf(read(has("e") ? words : words.slice(1)));
  if (isStrict && !["a", "c", "q"].some(has) && lines.some((line) => line.includes("\0")))
    throw new Unsupported("without -a on binary input");
  const all = lines.flatMap((line, i) => (matches(line) === has("v") ? [] : i));
  const found = has("m") ? all.slice(0, numberOf("m")) : all;
  const code = found.length > 0 ? 0 : 1;
  if (has("q") || has("c")) return { stdout: has("q") ? "" : `${found.length}\n`, code };
  const isFound = new Set(found);
  const labelOf = (i: number): string => (has("n") ? `${i + 1}${isFound.has(i) ? ":" : "-"}` : "");
  const shown: string[] = [];
  let next = 0;
  for (const hit of found) {
    const from = Math.max(next, hit - numberOf("B"));
    if (from > next && next > 0 && ["A", "B", "C"].some(has)) shown.push("--");
    next = Math.min(lines.length, hit + numberOf("A") + 1);
    for (const [offset, line] of lines.slice(from, next).entries())
      for (const part of has("o") ? partsOf(line) : [line]) shown.push(labelOf(from + offset) + part);
  }
  return { stdout: joinLines(shown), code };
};

function refuseOtherOptions(args: readonly string[], given: Options["given"]): void {
  const context = ["A", "B", "C"].find((letter) => given.has(letter));
  for (const letter of "mABC")
    for (const count of given.get(letter) ?? [])
      if (!/^\d+$/.test(count) || (letter === "m" && Number(count) === 0)) throw new Unsupported(`-${letter} ${count}`);
  if (given.has("o") && context !== undefined) throw new Unsupported(`-o -${context}`);
  if (given.has("E") && given.has("F")) throw new Unsupported("-E -F");
  if (args.includes("--color=always")) throw new Unsupported("--color=always");
  if (args.at(-1) === "-e") throw new Unsupported("-e without a pattern");
}
