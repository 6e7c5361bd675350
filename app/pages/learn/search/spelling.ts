/** Corrects typos to the words of the field. Correcting to any word of any page would hide what the site lacks. */
import { editDistance } from "../../../../engine/index.ts";
import { stemOf } from "./words.ts";

/** A word of this length may have two typos. */
const LONG_WORD = 9;

/** @param dictionary the likelier words first */
export function nearestSpelling(word: string, dictionary: Iterable<string>): string | undefined {
  if (!/^[a-z]{4,30}$/.test(word)) return undefined;
  const allowed = word.length < LONG_WORD ? 1 : 2;
  return [...dictionary]
    .filter((other) => other[0] === word[0] && Math.abs(other.length - word.length) <= allowed + "ing".length)
    .map((other) => ({
      other,
      distance: Math.min(editDistance(word, other), editDistance(stemOf(word), stemOf(other)) + 0.5),
    }))
    .filter(({ distance }) => distance < allowed + 1)
    .toSorted((a, b) => a.distance - b.distance)[0]?.other;
}
