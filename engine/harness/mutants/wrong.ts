/** A description of a test case's failure, or null if it passed. */
export type Wrong = string | null;

/** Describes the first check whose actual value differs from the expected one, comparing them as JSON. */
export function first(...each: readonly (readonly [what: string, found: unknown, must: unknown])[]): Wrong {
  for (const [what, found, must] of each) {
    const [a, b] = [JSON.stringify(found), JSON.stringify(must)];
    if (a !== b) return `${what}: ${a} instead of ${b}`;
  }
  return null;
}
