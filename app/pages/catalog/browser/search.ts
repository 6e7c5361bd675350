/** Finds the entries that have all parts of a query, in any order, whatever their synonyms, word forms and typos. */
import MiniSearch, { type Query } from "minisearch";
import { editDistance } from "../../../../engine/index.ts";
import { hasJargon, namesIn, PAPER_NAME, QUESTION, resemblance, restAfterQuestion } from "./answers.ts";
import { PHRASINGS } from "./phrasings.ts";
import { type Topic, TOPICS } from "./vocabulary.ts";

export interface Searchable {
  readonly id: string;
  readonly name: string;
  readonly text: string;
  /** Multiplies its score. Default: 1 */
  readonly weight?: number;
}

const WORD_PATTERN = /\p{Script=Han}+|\d+(?:\.\d+)*|(?:(?!\p{Script=Han})\p{L})+\d*\p{Ll}?/gu;
const HAN = /\p{Script=Han}/u;
const STOP_WORDS = new Set(
  `a an the of s to in on for with and or is are be do does did i my me we it this that how what why when should can
  must not use using about if happen happens will would could there you your get gets really actually possible explain
  was were has have had its at by from as so but any just ok still ever purpose point reason
  会 能 可以 怎样 怎么办 是否 为啥 到底 有没有 会不会 能不能 是不是 的 了 是 吗 呢 我 和 与 什么 怎么 如何 为什么 应该 用 什么是`.split(
    /\s+/,
  ),
);
/** More words than this are no query. */
const WORDS_MAX = 20;
const NEAREST = 5;
const SIMILAR_QUESTIONS = 3;
/** A query with fewer words is a list of keywords. */
const SENTENCE_WORDS_MIN = 5;

const IS_QUESTION = /^(?:how|what|why|when|where|who|can|do|does|is|are|should|will) |怎|如何|什么|吗/;

const normalize = (text: string): string => text.normalize("NFKC").toLowerCase().trim();
const wordsOf = (text: string): string[] => normalize(text).match(WORD_PATTERN) ?? [];
const stemOf = (word: string): string => word.replace(/(?<=^[a-z]{4,})(?:ing|ed|es|e|s)$/, "");

/** Chinese has no spaces, so it is indexed by characters and their pairs. */
const pairsOf = (run: string): string[] => Array.from({ length: run.length - 1 }, (_, i) => run.slice(i, i + 2));

function termsOf(text: string): string[] {
  return wordsOf(text).flatMap((word) => {
    if (HAN.test(word)) return [...word.split(""), ...pairsOf(word)];
    // "3.4" finds release 3.4.23.
    return word.split(".").map((_, i, parts) => stemOf(parts.slice(0, i + 1).join(".")));
  });
}

/** The form in which phrases are compared: stems between spaces, and Chinese as it is. */
const phraseOf = (words: readonly string[]): string =>
  words.map((word) => (HAN.test(word) ? word : ` ${stemOf(word)} `)).join("");

const PHRASES = TOPICS.flatMap(({ words, best: [best] }, i) =>
  words.map((text) => ({ phrase: phraseOf(wordsOf(text)), term: `#${i}`, best })),
)
  // "fencing token" is taken before "token".
  .sort((a, b) => b.phrase.length - a.phrase.length);

function segments(word: string): string[] {
  if (!HAN.test(word) || !("Segmenter" in Intl)) return [word];
  return Array.from(new Intl.Segmenter("zh", { granularity: "word" }).segment(word), ({ segment }) => segment);
}

const keywordsOf = (text: string): string[] =>
  wordsOf(text)
    .flatMap(segments)
    .filter((word) => !STOP_WORDS.has(word));

export class Index<Entry extends Searchable> {
  readonly #entries: Entry[] = [];
  readonly #index: MiniSearch;
  /** How often each word occurs, for correcting typos. */
  readonly #counts = new Map<string, number>();
  /** The terms of the first entries. Later ones are left out, so that an answer does not depend on what has loaded. */
  readonly #familiar: ReadonlySet<string>;

  constructor(entries: readonly Entry[]) {
    this.#familiar = new Set(entries.flatMap(({ name, text }) => termsOf(`${name} ${text}`)));
    this.#index = new MiniSearch({
      fields: ["name", "text", "topics", "explains"],
      tokenize: (text, field) => (field === "name" || field === "text" ? termsOf(text) : text.split(" ")),
      searchOptions: {
        boost: { name: 4, topics: 0.5 },
        boostDocument: (i: number, term) =>
          (this.#entries[i]?.weight ?? 1) * rankIn(TOPICS[Number(term.slice(1))], this.#entries[i], term),
      },
    });
    for (const word of TOPICS.flatMap(({ words }) => words.flatMap(wordsOf))) this.#counts.set(word, Infinity);
    this.add(entries);
  }

  add(entries: readonly Entry[]): void {
    for (const entry of entries) {
      const { id, name, text } = entry;
      const words = wordsOf(`${id} ${name} ${text}`);
      const whole = phraseOf(words);
      const topics = new Set(PHRASES.flatMap(({ phrase, term }) => (whole.includes(phrase) ? term : [])));
      const explains = TOPICS.flatMap(({ best }, k) => (id !== "" && best.includes(id) ? `#${k}` : []));
      this.#index.add({
        id: this.#entries.push(entry) - 1,
        name,
        text: `${id} ${text}`,
        topics: [...topics].join(" "),
        explains: explains.join(" "),
      });
      for (const word of words) this.#counts.set(word, (this.#counts.get(word) ?? 0) + 1);
    }
  }

  /** The answer to a question comes first, then an exact id, then the definitions of names in the query. */
  search(query: string): Entry[] {
    const found = this.#find(this.#partsOf(query), "AND");
    const exact = this.#entries.filter(({ id }) => id === normalize(query));
    const answer = this.answer(query);
    return [...new Set([...(answer === undefined ? [] : [answer]), ...exact, ...this.#definitions(query), ...found])];
  }

  /**
   * A question's other words, such as "work" or "handle", are rarely in the entry that explains its topic. So those
   * entries join the results, after any answers and sliders at their head.
   */
  withExplanations(query: string, found: readonly Entry[]): Entry[] {
    const text = IS_QUESTION.test(normalize(query)) ? phraseOf(wordsOf(query)) : "";
    const ids = PHRASES.flatMap(({ phrase, best }) => (text.includes(phrase) && best) || []);
    const explanations = ids.flatMap((id) => this.#entries.filter((entry) => entry.id === id));
    const head = found
      .slice(0, 3)
      .filter(({ id }) => [QUESTION, PAPER_NAME, "control-"].some((kind) => id.startsWith(kind)));
    return [...new Set([...head, ...explanations, ...found])];
  }

  /** The common question that the query asks, if that is clear. */
  answer(query: string): Entry | undefined {
    for (const question of Object.keys(PHRASINGS)) {
      const entry = this.#entries.find(({ id }) => id === QUESTION + question);
      const rest = entry === undefined ? null : restAfterQuestion(query, question, `${entry.name} ${entry.text}`);
      if (rest !== null && (hasJargon(query) || this.#isFamiliar(rest))) return entry;
    }
    return undefined;
  }

  /** For a sentence that has no clear answer: the questions that share the most ideas and words with it. */
  similarQuestions(query: string): Entry[] {
    const isSentence = wordsOf(query).flatMap(segments).length >= SENTENCE_WORDS_MIN;
    if (!isSentence || this.answer(query) !== undefined || this.#definitions(query).length > 0) return [];
    const byWords = this.#find(this.#partsOf(query), "OR").filter(({ id }) => id.startsWith(QUESTION));
    return byWords
      .map((entry, rank) => {
        const ideas = resemblance(query, entry.id.slice(QUESTION.length), `${entry.name} ${entry.text}`);
        return { entry, score: ideas * (1 + 2 / (rank + 1)) };
      })
      .filter(({ score }) => score > 1)
      .sort((a, b) => b.score - a.score)
      .slice(0, SIMILAR_QUESTIONS)
      .map(({ entry }) => entry);
  }

  #isFamiliar(text: string): boolean {
    return keywordsOf(text)
      .flatMap(termsOf)
      .every((term) => this.#familiar.has(term));
  }

  #definitions(query: string): Entry[] {
    const names = this.#entries.flatMap(({ id }) => (id.startsWith(PAPER_NAME) ? id.slice(PAPER_NAME.length) : []));
    return namesIn(query, keywordsOf(query), names).flatMap((name) =>
      this.#entries.filter(({ id }) => id === PAPER_NAME + name),
    );
  }

  /** For a query that finds nothing: the entries that have some of its parts. */
  nearest(query: string): Entry[] {
    return this.#find(this.#partsOf(query), "OR").slice(0, NEAREST);
  }

  #find(queries: readonly Query[], combineWith: "AND" | "OR"): Entry[] {
    if (queries.length === 0) return [];
    const results = this.#index.search({ combineWith, queries: [...queries] });
    return results.flatMap(({ id }) => this.#entries[id as number] ?? []);
  }

  #partsOf(query: string): Query[] {
    let rest = phraseOf(
      wordsOf(query)
        .slice(0, WORDS_MAX)
        .map((word) => this.#corrected(word)),
    );
    const topics: Query[] = [];
    for (const { phrase, term } of PHRASES) {
      if (!rest.includes(phrase)) continue;
      rest = rest.replaceAll(phrase, " ");
      // The reader's own words count for more than their synonyms.
      const literal: Query = {
        combineWith: "AND",
        queries: wordsOf(phrase)
          .flatMap(segments)
          .map((word) => partOf(word, false)),
      };
      topics.push({ combineWith: "OR", queries: [term, literal] });
    }
    const words = wordsOf(rest).flatMap(segments).slice(0, WORDS_MAX);
    const significant = words.filter((word) => !STOP_WORDS.has(word) && !STOP_WORDS.has(`${word}s`));
    return [
      ...topics,
      ...(significant.length + topics.length > 0 ? significant : words).map((word) => partOf(word, true)),
    ];
  }

  /** A word that occurs nowhere, not even as a beginning, stands for the most common one that is a typo away. */
  #corrected(word: string): string {
    const stem = stemOf(word);
    if (!/^[a-z]{4,30}$/.test(word) || STOP_WORDS.has(word)) return word;
    const known = [...this.#counts];
    if (known.some(([other]) => other.startsWith(stem))) return word;
    const allowed = word.length < 8 ? 1 : 2;
    const [best] = known
      .filter(([other]) => Math.abs(other.length - word.length) <= allowed)
      .map(([other, count]) => ({ other, count, distance: editDistance(word, other) }))
      .filter(({ distance }) => distance <= allowed)
      .sort((a, b) => a.distance - b.distance || Number(b.count > a.count) - Number(a.count > b.count));
    return best?.other ?? word;
  }
}

/** @param word a stem, a number or a Chinese word. A number must match exactly. */
function partOf(word: string, isPrefix: boolean): Query {
  const terms = HAN.test(word) && word.length > 1 ? pairsOf(word) : [word];
  return { combineWith: "AND", queries: terms, prefix: isPrefix && /^[a-z]/.test(word) };
}

/** The entries that explain a topic come first, in their order. */
function rankIn(topic: Topic | undefined, entry: Searchable | undefined, term: string): number {
  const place = term.startsWith("#") && entry?.id !== "" ? (topic?.best.indexOf(entry?.id ?? "") ?? -1) : -1;
  return place < 0 ? 1 : 400 / (place + 1);
}
