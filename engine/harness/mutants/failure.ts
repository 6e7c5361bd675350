/** A description of a test case's failure, or null if it passed. */
export type CaseFailure = string | null;

/** Describes the first check whose actual value differs from the expected one, comparing them as JSON. */
export function firstMismatch(
  ...checks: readonly (readonly [label: string, actual: unknown, expected: unknown])[]
): CaseFailure {
  for (const [label, actual, expected] of checks) {
    const [a, b] = [JSON.stringify(actual), JSON.stringify(expected)];
    if (a !== b) return `${label}: ${a} instead of ${b}`;
  }
  return null;
}
