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

/** Runs the cases and returns those that fail. An exception, such as a failed assertion or a panic, is a failure too. */
export function failedCases(cases: Readonly<Record<string, () => CaseFailure>>): { name: string; failure: string }[] {
  return Object.entries(cases).flatMap(([name, run]) => {
    try {
      const failure = run();
      return failure === null ? [] : [{ name, failure }];
    } catch (error) {
      return [{ name, failure: `${name} ended: ${error instanceof Error ? error.message : String(error)}` }];
    }
  });
}
