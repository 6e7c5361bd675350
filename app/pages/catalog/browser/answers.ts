/** Recognises which common question a query asks, and which of the Raft paper's names it mentions. */
import { ALSO_ABOUT_REDIS, JARGON, PHRASINGS, SUBJECTS } from "./phrasings.ts";

/** The ids of search entries begin with these. */
export const QUESTION = "question/";
export const PAPER_NAME = "paper/";

const plain = (text: string): string =>
  text
    .normalize("NFKC")
    .toLowerCase()
    // The digits of a release number are not a number of members.
    .replaceAll(/\bv?3(?:\.\d+)+/g, " ")
    .replaceAll(/n['’]t\b/g, " not")
    .replaceAll(/[\s_-]+/g, " ");

export const hasJargon = (query: string): boolean => plain(query).search(JARGON) >= 0;

function coversSubjects(text: string, id: string, answer: string): boolean {
  const covered = plain(answer) + (ALSO_ABOUT_REDIS.includes(id) ? " redis" : "");
  return text.match(SUBJECTS)?.every((subject) => covered.includes(subject)) ?? true;
}

/** How much of a question's phrasings the query has. A pattern counts for less the more questions share it. */
export function resemblance(query: string, id: string, answer: string): number {
  const text = plain(query);
  if (!coversSubjects(text, id, answer)) return 0;
  const usesOf = (pattern: RegExp): number =>
    Object.values(PHRASINGS).filter((phrasings) => phrasings.flat().includes(pattern)).length;
  const matched = [...new Set(PHRASINGS[id]?.flat())].filter((pattern) => text.search(pattern) >= 0);
  return matched.reduce((sum, pattern) => sum + 1 / Math.sqrt(usesOf(pattern)), 0);
}

/** If the query is a phrasing of the entry's question, returns the rest of the query, and otherwise null. */
export function restAfterQuestion(query: string, id: string, answer: string): string | null {
  const text = plain(query);
  const phrasing = PHRASINGS[id]?.find((patterns) => patterns.every((pattern) => text.search(pattern) >= 0));
  if (phrasing === undefined || !coversSubjects(text, id, answer)) return null;
  return phrasing.reduce((rest, pattern) => rest.replaceAll(pattern, " "), text);
}

/**
 * The names that the query mentions, in camelCase, in snake_case or as separate words. An everyday word such as "data"
 * counts only by itself, or beside an unmistakable name.
 *
 * @param keywords the query's words without its stop words
 */
export function namesIn(query: string, keywords: readonly string[], names: readonly string[]): string[] {
  const partsOf = (name: string): string[] => name.split(/(?=[A-Z])/);
  const patternOf = (name: string): RegExp => new RegExp(`\\b${partsOf(name).join(" ?")}s?\\b`, "gi");
  const mentioned = (name: string, text: string): boolean => patternOf(name).test(text);
  const compound = names.filter((name) => partsOf(name).length > 1 && mentioned(name, plain(query)));
  const isAlone = keywords.filter((word) => !/^(?:raft|paper|field|means?)$/.test(word)).length === 1;
  if (compound.length === 0 && !isAlone) return [];
  const rest = compound.reduce((text, name) => text.replaceAll(patternOf(name), " "), plain(query));
  return [...compound, ...names.filter((name) => mentioned(name, rest))];
}
