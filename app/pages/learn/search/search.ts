/** Ranks the site's pages for a query with MiniSearch (BM25), and by how much of the query each page covers. */
import MiniSearch, { type SearchResult } from "minisearch";
import { DEADLINE, type Sign } from "../../signs/signs.ts";
import { PAPER_NAME, QUESTION } from "./ids.ts";
import { INTRODUCTIONS, KEYWORDS } from "./keywords.ts";
import { messageOf, plainOf, signIn } from "./pasted.ts";
import { nearestSpelling } from "./spelling.ts";
import { NOT_COVERED, SYNONYMS } from "./vocabulary.ts";
import { isPhrase, neighboursIn, splitCamelCase, termsOf, tokensOf, type Word, wordsOf } from "./words.ts";

export interface Searchable {
  readonly id: string;
  /** Its titles and subtitles, in both languages. */
  readonly names: readonly string[];
  /** Other phrases that identify it, such as link labels and error messages. They count as keywords. */
  readonly aliases?: readonly string[];
  /** The description that its row shows. */
  readonly text: string;
  /** The other words on its page, which it may mention only in passing. */
  readonly body?: string;
  /** Multiplies its score, in full for a short query and less for a longer one. Default: 1 */
  readonly weight?: number;
}

export interface Results<Entry> {
  /** The best comes first. */
  readonly entries: readonly Entry[];
  /** The first entry, if it is a common question that the query asks. */
  readonly answer: Entry | undefined;
  /** The subjects in the query that Lockstep is known not to cover. */
  readonly notCovered: readonly string[];
  /** The query's other words that no entry has. */
  readonly unknown: readonly string[];
  /** The message, metric or alert of etcd that the query contains. Its lessons lead the entries. */
  readonly sign?: Sign;
}

const BOOSTS = { names: 3, keywords: 2.5, neighbours: 2, text: 2, body: 0.5 };
/** Coverage is raised to the query's length, up to this, so a case with all the words beats a lesson with most. */
const COVERAGE_POWER_MAX = 4;
/** The coverage of a word that is only in an entry's body. */
const BODY_COVERAGE = 0.5;
/** Multiplies the score of an entry that has every word of the query, in any field. */
const ALL_WORDS_BOOST = 2;
/** A query with more words than this is specific, and the entries' weights fade. */
const BROAD_WORDS_MAX = 2;
/** The rest of a longer query is ignored. */
const TOKENS_MAX = 60;
/** After the first few, an entry that lacks some of the words is listed only if it has this share of the best score. */
const SCORE_SHARE_MIN = 0.1;
const FIRST_FEW = 8;
/** A question leads only if its title and keywords have a phrase of the query, and this share of its words. */
const QUESTION_SHARE_MIN = 0.7;
/** A keyword of this many words in a pasted line says more than the timeout that the line reports. */
const MESSAGE_WORDS_MIN = 4;

/** The form in which a query is compared with a whole id or title, so that `voted_for` is `votedFor`. */
const exactFormOf = (text: string): string => tokensOf(text.replace(PAPER_NAME, "")).join("");

/** In "how does voting work", the last word does not mean a client's work. */
const HOW_IT_WORKS = /(?<=^how .+) works?\W*$/i;

const subjectOf = (words: readonly Word[]): string => words.flatMap(({ terms }) => terms).join("");

export class Index<Entry extends Searchable> {
  readonly #entries: Entry[] = [];
  /** The entry that leads if the whole query is its id, its title or the subject that it introduces. */
  readonly #exact = new Map<string, Entry>();
  readonly #dictionary = new Set([...SYNONYMS.flat(), ...NOT_COVERED].flatMap(tokensOf));
  readonly #index = new MiniSearch({
    fields: Object.keys(BOOSTS),
    // The fields and the queries are lists of terms already.
    tokenize: (terms) => terms.split("\n"),
    searchOptions: {
      boost: BOOSTS,
      // A page with many keywords is about each of them no less, so length counts for less than by default.
      bm25: { k: 1.2, b: 0.6, d: 0.5 },
    },
  });

  constructor(entries: readonly Entry[]) {
    this.add(entries);
  }

  add(entries: readonly Entry[]): void {
    for (const entry of entries) {
      const { id, names, aliases = [], text, body = "" } = entry;
      const i = this.#entries.push(entry) - 1;
      const keywords = keywordsOf(id);
      // An alias that repeats a title would count its words twice.
      for (const alias of aliases)
        if (!names.some((name) => name.includes(alias))) keywords.push(...new Set([alias, splitCamelCase(alias)]));
      if (id.startsWith(PAPER_NAME)) keywords.push(splitCamelCase(id.slice(PAPER_NAME.length)));
      const phrases = [...names, ...keywords].map(tokensOf);
      const isManual = id.startsWith("docs/");
      this.#index.add({
        id: i,
        names: [...new Set(names.flatMap(termsOf))].join("\n"),
        keywords: keywords.flatMap(termsOf).join("\n"),
        neighbours: [...new Set(phrases.flatMap((tokens) => neighboursIn(wordsOf(tokens))))].join("\n"),
        // The folders in the id of a manual's section would match every section.
        text: termsOf(isManual ? text : `${id} ${text}`).join("\n"),
        body: termsOf(body).join("\n"),
      });
      for (const token of phrases.flat()) this.#dictionary.add(token);
      for (const name of names.map(exactFormOf)) if (!this.#exact.has(name)) this.#exact.set(name, entry);
      this.#exact.set(exactFormOf(id), entry);
      for (const subject of INTRODUCTIONS[id] ?? []) this.#exact.set(subjectOf(wordsOf(tokensOf(subject))), entry);
    }
  }

  search(query: string): Results<Entry> {
    const sign = signIn(query);
    if (sign === undefined) return this.#searchWords(messageOf(query));
    const quoted = sign === DEADLINE ? this.#entries.filter((entry) => isQuoted(entry, plainOf(query))) : [];
    const lessons = sign.lessons.flatMap((lesson) => this.#entries.filter(({ id }) => id === lesson));
    const entries = [...new Set([...quoted, ...lessons, ...this.#searchWords(sign.text).entries])];
    return { entries, answer: undefined, notCovered: [], unknown: [], sign };
  }

  #searchWords(query: string): Results<Entry> {
    const tokens = tokensOf(this.#splitUnknownNames(query.replace(HOW_IT_WORKS, ""))).slice(0, TOKENS_MAX);
    const words = wordsOf(tokens.map((token) => this.#corrected(token)));
    const known = words.filter((word) => this.#has(word));
    const unknown = words.filter((word) => word.kind === "plain" && !known.includes(word));
    const notCovered = words.filter(({ kind }) => kind === "not-covered");
    const isAsked = (result: SearchResult): boolean =>
      unknown.length + notCovered.length === 0 &&
      result.queryTerms.some(isPhrase) &&
      titledShare(result, words) >= QUESTION_SHARE_MIN;
    const ranked = this.#ranked(known);
    const exact =
      tokens.length === 0 ? undefined : (this.#exact.get(exactFormOf(query)) ?? this.#exact.get(subjectOf(words)));
    const leading = ranked.find((result) => !this.#entryOf(result)?.id.startsWith(QUESTION) || isAsked(result));
    const first = exact ?? (leading && this.#entryOf(leading));
    return {
      entries: [...new Set([first, ...ranked.map((result) => this.#entryOf(result))])].filter(
        (one) => one !== undefined,
      ),
      answer: first?.id.startsWith(QUESTION) ? first : undefined,
      notCovered: textsOf(notCovered),
      unknown: exact ? [] : textsOf(unknown),
    };
  }

  #entryOf({ id }: SearchResult): Entry | undefined {
    return this.#entries[id as number];
  }

  #ranked(words: readonly Word[]): SearchResult[] {
    const terms = new Set(words.flatMap((word) => word.terms));
    const matches = this.#index.search([...terms, ...new Set(neighboursIn(words))].join("\n"), {
      prefix: (term) => terms.has(term) && this.#isBeginning(term),
    });
    const rarities = new Map(Array.from(terms, (term) => [term, rarityOf(term, matches, this.#entries.length)]));
    const breadth = Math.min(1, BROAD_WORDS_MAX / words.length);
    const power = Math.min(COVERAGE_POWER_MAX, words.length);
    const hasAllWords = ({ queryTerms }: SearchResult): boolean =>
      [...terms].every((term) => queryTerms.includes(term));
    const results = matches
      .map((result) => {
        const weight = (this.#entryOf(result)?.weight ?? 1) ** breadth;
        // MiniSearch multiplies by the number of matched terms, which the coverage replaces.
        const bm25 = result.score / result.queryTerms.length;
        const boost = hasAllWords(result) ? ALL_WORDS_BOOST : 1;
        return { ...result, score: bm25 * weight * boost * coverageOf(result, rarities) ** power };
      })
      .sort((a, b) => b.score - a.score);
    const scoreMin = (results[0]?.score ?? 0) * SCORE_SHARE_MIN;
    return results.filter((result, i) => i < FIRST_FEW || result.score >= scoreMin || hasAllWords(result));
  }

  /** A word that no entry has in full may be half typed. */
  #isBeginning(term: string): boolean {
    return /^\D/.test(term) && this.#index.search(term).length === 0;
  }

  #has({ terms }: Word): boolean {
    return terms.some((term) => this.#index.search(term, { prefix: this.#isBeginning(term) }).length > 0);
  }

  #isKnown(token: string): boolean {
    return this.#dictionary.has(token) || wordsOf([token]).every((word) => word.kind !== "plain" || this.#has(word));
  }

  /** No entry has `SessionExpiredException`, but some have its words. */
  #splitUnknownNames(query: string): string {
    return query.replaceAll(/[a-z]+/gi, (name) => {
      const split = splitCamelCase(name);
      return split === name || this.#isKnown(this.#corrected(name.toLowerCase())) ? name : split;
    });
  }

  #corrected(token: string): string {
    return this.#isKnown(token) ? token : (nearestSpelling(token, this.#dictionary) ?? token);
  }
}

const keywordsOf = (id: string): string[] => KEYWORDS[id]?.split(/,\s+/) ?? [];

/** Whether the line has one of the entry's long keywords, such as "failed to renew lease". */
function isQuoted({ id, aliases = [] }: Searchable, line: string): boolean {
  return [...keywordsOf(id), ...aliases]
    .map(plainOf)
    .some((phrase) => phrase.trim().split(" ").length >= MESSAGE_WORDS_MIN && line.includes(phrase));
}

const textsOf = (words: readonly Word[]): string[] => [...new Set(words.map(({ text }) => text))];

/** The term's inverse document frequency. */
function rarityOf(term: string, matches: readonly SearchResult[], entryCount: number): number {
  const { length } = matches.filter(({ queryTerms }) => queryTerms.includes(term));
  return Math.log(1 + entryCount / (1 + length));
}

/** The sum of the rarities of the query's terms that the result has. */
function coverageOf({ queryTerms, match }: SearchResult, rarities: ReadonlyMap<string, number>): number {
  const shareOf = (term: string): number => (match[term]?.every((field) => field === "body") ? BODY_COVERAGE : 1);
  return queryTerms.reduce((sum, term) => sum + shareOf(term) * (rarities.get(term) ?? 0), 0);
}

/** The share of the words that the result has in its titles or keywords. */
function titledShare({ match }: SearchResult, words: readonly Word[]): number {
  const isTitled = (term: string): boolean =>
    match[term]?.some((field) => field === "names" || field === "keywords") ?? false;
  return words.filter(({ terms }) => terms.every(isTitled)).length / words.length;
}
