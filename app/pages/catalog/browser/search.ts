/** Finds the entries that have all words of a query, in any order. */

export interface Searchable {
  readonly id: string;
  /** Its titles, and what it is known by. */
  readonly name: string;
  readonly text: string;
}

/** Chinese has no spaces: its words are found by the browser's dictionary. */
const WORDS = /\p{Script=Han}+|\d+(?:\.\d+)*|(?:(?!\p{Script=Han})\p{L})+\d*/gu;
const FILLERS = new Set(["a", "an", "the", "of", "s", "的", "了"]);

const plain = (text: string): string => text.normalize("NFKC").toLowerCase().trim();

/** The very id first, then those with more of the words in their name; else in their own order. */
export function search<Entry extends Searchable>(entries: readonly Entry[], query: string): Entry[] {
  const words = (plain(query).match(WORDS) ?? []).flatMap(segments);
  const state = words.filter((word) => !FILLERS.has(word));
  const patterns = (state.length > 0 ? state : words).map(patternOf);
  const hits = (text: string): number => patterns.filter((pattern) => pattern.test(plain(text))).length;
  const rank = ({ id, name }: Entry): number => (id === plain(query) ? patterns.length + 1 : hits(name));
  if (patterns.length === 0) return [];
  return entries
    .filter(({ id, name, text }) => hits(`${id} ${name} ${text}`) === patterns.length)
    .sort((a, b) => rank(b) - rank(a));
}

function segments(word: string): string[] {
  if (!/\p{Script=Han}/u.test(word) || !("Segmenter" in Intl)) return [word];
  return Array.from(new Intl.Segmenter("zh", { granularity: "word" }).segment(word), ({ segment }) => segment);
}

/** A number is meant whole. An English word is the beginning of one, whatever its ending: "fencing" finds "fence". */
function patternOf(word: string): RegExp {
  if (/^\d/.test(word)) return new RegExp(`(?<![\\d.])${word.replaceAll(".", "\\.")}(?!\\d)`);
  if (!/^[a-z]/.test(word)) return new RegExp(word);
  const stem = word.replace(/(?<=.{4})(?:ing|ed|es|e|s)$/, "");
  return new RegExp(`\\b(?:${word}|${stem}(?:ing|ed|es|e|s)?\\b)`);
}
