/** Turns English and Chinese text into search terms. Synonyms and word forms become the same term. */
import { NOT_COVERED, STOP_WORDS, SYNONYMS } from "./vocabulary.ts";

/** A word or a known phrase of a text. */
export interface Word {
  readonly text: string;
  readonly terms: readonly string[];
  readonly kind: "plain" | "synonym" | "not-covered";
}

/** Matches a Chinese character, a number or a word. */
const TOKEN = /\p{Script=Han}|\d+(?:\.\d+)+|\d+(?:pc)?|(?:(?!\p{Script=Han})\p{L})+(?:\d+\p{Ll}?)?/gu;
const HAN = /\p{Script=Han}/u;
const STOPS = new Set(STOP_WORDS);
/** Firefox has had a segmenter only since version 125. */
const SEGMENTER = "Segmenter" in Intl ? new Intl.Segmenter("zh", { granularity: "word" }) : undefined;

export const tokensOf = (text: string): string[] => text.normalize("NFKC").toLowerCase().match(TOKEN) ?? [];

export const splitCamelCase = (text: string): string => text.replaceAll(/(?<=[a-z])(?=[A-Z])/g, " ");

/** The pages repeat a few thousand words, and stemming each occurrence would be most of the indexing time. */
const STEMS = new Map<string, string>();

export function stemOf(word: string): string {
  const stem =
    STEMS.get(word) ??
    word
      .replace(/(?<=^[a-z]{3,})ie[sd]$/, "y")
      .replace(/(?<=^[a-z]{2,}[^su\d])s$/, "")
      .replace(/(?<=^[a-z]{2,}[cp]t)ion$/, "")
      .replace(/(?<=^[a-z]{3,}at)ion$/, "e")
      .replace(/(?<=^[a-z]{4,})(?:ward|ship|(?<![ip])ly)$/, "")
      .replace(/(?<=^[a-z]{3,})([gpnt])\1(?:ing|ed)$/, "$1")
      .replace(/(?<=^[a-z]{4,})(?:ing|ed|e)$/, "")
      // A short stem keeps its "e", so that "voting" is "vote", and "note" is not "not".
      .replace(/(?<=^[^aeiou][aeiou][^aeiouwxy])(?:ing|ed)$/, "e")
      .replace(/(?<=^[a-z]{3})(?:ing|(?<!e)ed)$/, "");
  STEMS.set(word, stem);
  return stem;
}

const keyOf = (phrase: string): string => tokensOf(phrase).map(stemOf).join(" ");

const PHRASES = new Map<string, Omit<Word, "text">>([
  // The segmenter would split some of the longer Chinese stop words.
  ...STOP_WORDS.filter((word) => HAN.test(word) && word.length > 1).map(
    (word) => [keyOf(word), { terms: [], kind: "plain" }] as const,
  ),
  ...SYNONYMS.flatMap((group) => {
    const terms = keyOf(group[0] ?? "").split(" ");
    return group.map((phrase) => [keyOf(phrase), { terms, kind: "synonym" }] as const);
  }),
  ...NOT_COVERED.map((phrase) => [keyOf(phrase), { terms: [keyOf(phrase)], kind: "not-covered" }] as const),
]);
/** The length of the longest phrase that begins with each stem. */
const REACH = new Map(
  Array.from(PHRASES.keys(), (key) => key.split(" "))
    .toSorted((a, b) => a.length - b.length)
    .map((stems) => [stems[0], stems.length]),
);

const pairsOf = (run: string): string[] => Array.from({ length: run.length - 1 }, (_, i) => run.slice(i, i + 2));

/** Chinese that the vocabulary lacks is matched by pairs of characters, so a page need not be split like a query. */
function chineseWordsOf(run: string): Word[] {
  const segments = SEGMENTER ? Array.from(SEGMENTER.segment(run), ({ segment }) => segment) : pairsOf(run);
  // The segmenter leaves a word that it does not know as single characters.
  const joined = segments.map((text) => (text.length > 1 || STOPS.has(text) ? ` ${text} ` : text)).join("");
  return joined
    .split(" ")
    .filter((text) => text.length > 1 && !STOPS.has(text))
    .map((text) => ({ text, terms: pairsOf(text), kind: "plain" }));
}

function longestPhraseIn(stems: readonly string[]): (Omit<Word, "text"> & { readonly length: number }) | undefined {
  for (let length = stems.length; length > 0; length -= 1) {
    const phrase = PHRASES.get(stems.slice(0, length).join(" "));
    if (phrase !== undefined) return { ...phrase, length };
  }
  return undefined;
}

/** Takes the longest known phrase at each position, and leaves out the stop words. */
export function wordsOf(tokens: readonly string[], splitChinese = chineseWordsOf): Word[] {
  const stems = tokens.map(stemOf);
  const words: Word[] = [];
  let run = "";
  const endRun = (): void => {
    if (run !== "") words.push(...splitChinese(run));
    run = "";
  };
  for (let i = 0; i < tokens.length;) {
    const token = tokens[i] ?? "";
    const phrase = longestPhraseIn(stems.slice(i, i + (REACH.get(stems[i]) ?? 0)));
    const text = tokens.slice(i, i + (phrase?.length ?? 1)).join(HAN.test(token) ? "" : " ");
    i += phrase?.length ?? 1;
    if (phrase === undefined && HAN.test(token)) run += token;
    else {
      endRun();
      if (phrase !== undefined) words.push({ text, terms: phrase.terms, kind: phrase.kind });
      else if (!STOPS.has(token)) words.push({ text, terms: [stemOf(token)], kind: "plain" });
    }
  }
  endRun();
  return words.filter(({ terms }) => terms.length > 0);
}

/**
 * A page is also indexed by its literal words, so that a half-typed one finds it, and "3.4" finds release 3.4.23. These
 * include every pair of Chinese characters, so the slow segmenter is not needed.
 */
export function termsOf(text: string): string[] {
  const tokens = tokensOf(text);
  const terms = wordsOf(tokens, () => []).flatMap((word) => word.terms);
  const literal = [
    ...tokens.filter((token) => !HAN.test(token) && !STOPS.has(token)).map(stemOf),
    ...(text.match(/\d+\.\d+(?=\.\d)/g) ?? []),
    ...(text.match(/\p{Script=Han}+/gu) ?? []).flatMap(pairsOf),
  ];
  const known = new Set(terms);
  return [...terms, ...new Set(literal.filter((term) => !known.has(term)))];
}

/** One term for each two neighbours, in either order. These rank a phrase above its scattered words. */
export function neighboursIn(words: readonly Word[]): string[] {
  const terms = words.flatMap((word) => word.terms);
  return terms.slice(1).map((term, i) => [terms[i] ?? "", term].toSorted().join("+"));
}

export const isPhrase = (term: string): boolean => term.includes("+");
