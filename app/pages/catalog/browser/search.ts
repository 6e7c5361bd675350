/** Finds the entries that have all words of a query, in any order. */

export interface Searchable {
  readonly id: string;
  readonly name: string;
  readonly text: string;
}

/** Chinese has no spaces, so `Intl.Segmenter` splits it further. */
const WORD_PATTERN = /\p{Script=Han}+|\d+(?:\.\d+)*|(?:(?!\p{Script=Han})\p{L})+\d*/gu;
const STOP_WORDS = new Set(["a", "an", "the", "of", "s", "的", "了"]);

const normalizeText = (text: string): string => text.normalize("NFKC").toLowerCase().trim();

/** Ranks an exact id first, then by the number of query words in the name. Ties keep their order. */
export function search<Entry extends Searchable>(entries: readonly Entry[], query: string): Entry[] {
  const words = (normalizeText(query).match(WORD_PATTERN) ?? []).flatMap(segments);
  const significant = words.filter((word) => !STOP_WORDS.has(word));
  const patterns = (significant.length > 0 ? significant : words).map(patternOf);
  const hits = (text: string): number => patterns.filter((pattern) => pattern.test(normalizeText(text))).length;
  const rank = ({ id, name }: Entry): number => (id === normalizeText(query) ? patterns.length + 1 : hits(name));
  if (patterns.length === 0) return [];
  return entries
    .filter(({ id, name, text }) => hits(`${id} ${name} ${text}`) === patterns.length)
    .sort((a, b) => rank(b) - rank(a));
}

function segments(word: string): string[] {
  if (!/\p{Script=Han}/u.test(word) || !("Segmenter" in Intl)) return [word];
  return Array.from(new Intl.Segmenter("zh", { granularity: "word" }).segment(word), ({ segment }) => segment);
}

/** A number must match exactly. An English word matches as a prefix or by its stem: "fencing" finds "fence". */
function patternOf(word: string): RegExp {
  if (/^\d/.test(word)) return new RegExp(`(?<![\\d.])${word.replaceAll(".", "\\.")}(?!\\d)`);
  if (!/^[a-z]/.test(word)) return new RegExp(word);
  const stem = word.replace(/(?<=.{4})(?:ing|ed|es|e|s)$/, "");
  return new RegExp(`\\b(?:${word}|${stem}(?:ing|ed|es|e|s)?\\b)`);
}
