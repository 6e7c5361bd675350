/**
 * A backtracking parser for forms such as "slow the disk of MEMBER to TIME".
 *
 * In a form, a word in capitals names a rule, `a/b` is a choice of words, `[a]` is optional, and " | " separates a form
 * from its aliases. Articles are optional.
 */
import type { FaultToken } from "./tokens.ts";

export type ParseMatch<Value> = readonly [value: Value, end: number];
export type GrammarRule<Value> = (input: ParserInput, at: number) => Iterable<ParseMatch<Value>>;
/** Each builder receives the values of its form's rules, in order. */
export type Forms<Value> = Readonly<Record<string, (...values: never[]) => Value>>;

/** Rules that take any word. They allow no article, so that "the lokc" is a typo and not a lock's name. */
export const FREE_TEXT: readonly string[] = ["KEY", "VALUE", "LOCK", "NAME"];
const ARTICLES = new Set<string | null | undefined>(["the", "a", "an"]);
/** The word after one of these is a name, so "client A" does not mean "the client". */
const BEFORE_NAME = new Set<string | null | undefined>(["client", "lock", "key"]);

/** The tokens of one line. It remembers how far any form got, for the error message. */
export class ParserInput {
  readonly tokens: readonly FaultToken[];
  furthest = 0;
  /** The keywords that would have continued a form at `furthest`. */
  readonly expected = new Set<string>();
  /** The rules that were entered at `furthest`, or just before its article. */
  readonly rules = new Set<string>();

  constructor(tokens: readonly FaultToken[]) {
    this.tokens = tokens;
  }

  accepts(at: number, words: readonly string[]): boolean {
    if (words.includes(this.tokens[at]?.word ?? "")) return true;
    if (this.reach(at)) for (const word of words) this.expected.add(word);
    return false;
  }

  /** @returns whether `at` is the furthest token position that any form has reached */
  reach(at: number): boolean {
    if (at > this.furthest) {
      this.furthest = at;
      this.expected.clear();
      this.rules.clear();
    }
    return at === this.furthest;
  }
}

interface FormPart {
  readonly name: string;
  /** The keywords to choose from, or null if the part names a rule. */
  readonly words: readonly string[] | null;
  readonly isOptional: boolean;
  readonly isFreeText: boolean;
}

function partsOf(form: string): FormPart[] {
  return form
    .split(" ")
    .filter((part) => !ARTICLES.has(part))
    .map((part) => {
      const isOptional = part.startsWith("[");
      const name = isOptional ? part.slice(1, -1) : part;
      const words = /^[A-Z]+$/.test(name) ? null : name.split("/");
      return { name, words, isOptional, isFreeText: FREE_TEXT.includes(name) };
    });
}

export function oneOf<Value>(
  forms: Forms<Value>,
  ruleNamed: (name: string) => GrammarRule<unknown>,
): GrammarRule<Value> {
  const all = Object.entries(forms).flatMap(([aliases, build]) =>
    aliases.split(" | ").map((form) => ({ parts: partsOf(form), build })),
  );
  /** Calls `found` for each way in which the parts from `index` on match the tokens from `at` on. */
  const sequence = (
    input: ParserInput,
    parts: readonly FormPart[],
    [index, at, values]: readonly [index: number, at: number, values: readonly unknown[]],
    found: (values: readonly unknown[], end: number) => void,
  ): void => {
    const part = parts[index];
    if (part === undefined) return found(values, at);
    const { name, words, isOptional, isFreeText } = part;
    const skipsArticle =
      ARTICLES.has(input.tokens[at]?.word) && !isFreeText && !BEFORE_NAME.has(input.tokens[at - 1]?.word);
    for (let from = at; from <= at + Number(skipsArticle); from += 1) {
      if (words === null) {
        if (input.reach(from)) input.rules.add(name);
        for (const [value, end] of ruleNamed(name)(input, from))
          sequence(input, parts, [index + 1, end, [...values, value]], found);
      } else if (input.accepts(from, words)) sequence(input, parts, [index + 1, from + 1, values], found);
    }
    if (isOptional) sequence(input, parts, [index + 1, at, values], found);
  };
  return memoized((input, at) => {
    const byEnd = new Map<number, ParseMatch<Value>>();
    for (const { parts, build } of all)
      sequence(input, parts, [0, at, []], (values, end) => {
        if (!byEnd.has(end)) byEnd.set(end, [build(...(values as never[])), end]);
      });
    return [...byEnd.values()];
  });
}

/**
 * One or more items. A form that named its own rule would parse a list again from each of its items, so this loops.
 *
 * @param more the form of each further item, such as "and MEMBER", in which the rule stands for one item
 * @param join builds the value of two or more items
 */
export function listOf<Value>(
  item: GrammarRule<Value>,
  more: string,
  join: (items: readonly Value[]) => Value,
): GrammarRule<Value> {
  const next = oneOf({ [more]: (value: Value) => value }, () => item);
  return memoized((input, at) => {
    const matches = [...item(input, at)];
    const byEnd = new Map(matches.map(([value, end]) => [end, [value]]));
    // The loop also visits the entries that it adds.
    for (const [from, before] of byEnd)
      for (const [value, end] of next(input, from)) {
        if (byEnd.has(end)) continue;
        const items = [...before, value];
        byEnd.set(end, items);
        matches.push([join(items), end]);
      }
    return matches;
  });
}

/** Many forms try the same rule at the same token, so its matches there are kept. */
function memoized<Value>(matchAll: (input: ParserInput, at: number) => ParseMatch<Value>[]): GrammarRule<Value> {
  const memos = new WeakMap<ParserInput, Map<number, ParseMatch<Value>[]>>();
  return (input, at) => {
    const memo = memos.get(input) ?? new Map<number, ParseMatch<Value>[]>();
    const matches = memo.get(at) ?? matchAll(input, at);
    memos.set(input, memo.set(at, matches));
    return matches;
  };
}

/** Returns the first parse that consumes every token. */
export function parseAll<Value>(rule: GrammarRule<Value>, input: ParserInput): Value | undefined {
  for (const [value, end] of rule(input, 0)) {
    if (end === input.tokens.length) return value;
    input.reach(end);
  }
  return undefined;
}
