/** Shortens names that users have given, such as host names, so that they fit a drawing and stay apart. */
import type { ProcessId } from "../bus/command.ts";
import type { MemberName } from "./topology.ts";

/** The most characters that each form aims at. A longer last word stays whole, unless not even a title has room for it. */
const LENGTHS = { title: 24, short: 12, disc: 3 };
/** A short form with fewer characters, such as "…1", does not look like a name. */
const SHORT_MIN = 4;

const SEPARATOR = /[-._:/\s]/;
/** Each word keeps the separator that precedes it. */
const wordsIn = (name: string): string[] => name.split(/(?<![-._:/\s])(?=[-._:/\s]+[^-._:/\s])/);
const bare = (words: readonly string[]): string => words.join("").replace(/^[-._:/\s]+/, "");
const lengthOf = (text: string): number => Array.from(text).length;
const allDiffer = (texts: readonly string[]): boolean => new Set(texts).size === texts.length;

/** The words of each name, without the domain that the hosts need not be told apart by. An address has no domain. */
function stemsOf(names: readonly string[]): string[][] {
  const labels = names.map((name) => (/^[^.]+(?:\.[^.]+)*\.[^.\d][^.]*$/.test(name) ? name.split(".") : [name]));
  const upTo = (count: number): string[] => labels.map((own) => own.slice(0, count).join("."));
  const needed = labels.flat().findIndex((_, i) => allDiffer(upTo(i + 1))) + 1;
  return (needed === 0 ? names : upTo(needed)).map(wordsIn);
}

/** The number of first words that all names share. */
function sharedStart(names: readonly (readonly string[])[]): number {
  const [first = []] = names;
  return Math.max(
    0,
    first.findIndex((word, i) => names.some((words) => words[i] !== word || words.length === i + 1)),
  );
}

/**
 * The wordings of each name, the longest first: the whole name, the name without its domain, and then
 * without more and more of its first words, for as long as it could be no other name.
 */
export function wordingsOf(names: readonly string[]): string[][] {
  const stems = stemsOf(names);
  return stems.map((words, own) => {
    const isOwn = (end: string): boolean =>
      stems.every((other, i) => i === own || !other.some((_, from) => bare(other.slice(from)) === end));
    const ends = words
      .map((_, from) => bare(words.slice(from)))
      .slice(1)
      .filter(isOwn);
    return [...new Set([names[own] ?? "", words.join(""), ...ends.map((end) => `…${end}`)])];
  });
}

/** A few characters that tell the members apart. Failing that, their numbers do. */
function monogramsOf(names: readonly string[], ids: readonly ProcessId[]): string[] {
  const stems = stemsOf(names);
  const parts = stems.map((words) => {
    const [own, last] = [Array.from(bare(words.slice(sharedStart(stems)))), bare(words.slice(-1))];
    const digits = /\d+$/.exec(last)?.[0] ?? "";
    return [last, digits, own.slice(0, LENGTHS.disc).join(""), `${own[0] ?? ""}${digits}`];
  });
  const fit = (texts: readonly string[]): boolean =>
    allDiffer(texts) && texts.every((text) => text !== "" && lengthOf(text) <= LENGTHS.disc && !SEPARATOR.test(text));
  const kinds = (parts[0] ?? []).map((_, kind) => parts.map((own) => own[kind] ?? ""));
  return kinds.find(fit) ?? ids.map((id) => id.slice(1));
}

function withoutMiddle(word: string): string {
  const signs = Array.from(word);
  const half = LENGTHS.title / 2;
  return signs.length <= LENGTHS.title ? word : [...signs.slice(0, half - 1), "…", ...signs.slice(-half)].join("");
}

/**
 * The wordings for a name within a sentence. Once it is shortened, it omits the words that all names share, except for
 * those that it needs to look like a name.
 * @param distinct the name without the shared words
 */
function tellingWordings(wordings: readonly string[], distinct: string): string[] {
  const least = wordings.findLast((text) => lengthOf(text) >= SHORT_MIN) ?? "";
  const most = Math.max(lengthOf(`…${distinct}`), lengthOf(least));
  return wordings.filter((text) => !text.startsWith("…") || lengthOf(text) <= most);
}

/** @param given each named member with its name */
export function memberNames(given: readonly (readonly [ProcessId, string])[]): Record<string, MemberName> {
  const names = given.map(([, name]) => name);
  const wordings = wordingsOf(names);
  const stems = stemsOf(names);
  const distinct = stems.map((words) => bare(words.slice(sharedStart(stems))));
  const cut = wordings.map((own) => withoutMiddle(own.at(-1) ?? ""));
  const monograms = monogramsOf(
    names,
    given.map(([id]) => id),
  );
  return Object.fromEntries(
    given.map(([id, full], i): [ProcessId, MemberName] => {
      const own = wordings[i] ?? [];
      const choices = tellingWordings(own, distinct[i] ?? "");
      const within = (length: number): string =>
        choices.find((text) => lengthOf(text) <= length) ?? (allDiffer(cut) ? cut[i] : own.at(-1)) ?? full;
      const forms = { full, title: within(LENGTHS.title), short: within(LENGTHS.short), disc: monograms[i] ?? id };
      return [id, { ...forms, wordings: own }];
    }),
  );
}
