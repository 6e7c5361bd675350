import { unsupported } from "./errors.ts";

/** The work is the pattern's length times the text's, and both can be long. */
const STEPS_MAX = 100_000_000;

/** LIKE and ILIKE in the C locale. Matching backtracks only to the last `%`, so no pattern takes exponential time. */
export function matchesLike(text: string, pattern: string, ignoresCase: boolean): boolean {
  const fold = (given: string): string =>
    ignoresCase ? given.replaceAll(/[A-Z]/g, (one) => one.toLowerCase()) : given;
  const characters = Array.from(fold(text));
  const parts: readonly string[] = fold(pattern).match(/\\?[^]/gu) ?? [];
  if (parts.at(-1) === "\\") unsupported("a LIKE pattern that ends with its escape character");
  const literals = parts.map((wanted) => wanted.replace(/^\\/, ""));
  let [at, part, retryAt, retryPart] = [0, 0, 0, -1];
  for (let steps = 0; at < characters.length; steps += 1) {
    if (steps > STEPS_MAX) unsupported(`a LIKE that takes more than ${STEPS_MAX} steps`);
    const wanted = parts[part];
    if (wanted === "%") [retryAt, retryPart, part] = [at, part + 1, part + 1];
    else if (wanted === "_" || literals[part] === characters[at]) [at, part] = [at + 1, part + 1];
    else if (retryPart < 0) return false;
    else [at, retryAt, part] = [retryAt + 1, retryAt + 1, retryPart];
  }
  return parts.slice(part).every((wanted) => wanted === "%");
}
