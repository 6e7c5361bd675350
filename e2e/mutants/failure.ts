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

/**
 * Runs the cases and returns those that fail. An exception, such as a failed assertion or a panic, is a failure too.
 *
 * @param request if the case that is `meant` fails, the mutant is caught, and the other cases are not run
 */
export function failedCases(
  cases: Readonly<Record<string, () => CaseFailure>>,
  request: { readonly meant?: string } = {},
): { name: string; failure: string }[] {
  const all = Object.entries(cases);
  const caught = failuresIn(all.filter(([name]) => name === request.meant));
  return caught.length > 0 ? caught : failuresIn(all);
}

function failuresIn(cases: readonly (readonly [string, () => CaseFailure])[]): { name: string; failure: string }[] {
  return cases.flatMap(([name, run]) => {
    try {
      const failure = run();
      return failure === null ? [] : [{ name, failure }];
    } catch (error) {
      return [{ name, failure: `${name} ended: ${error instanceof Error ? error.message : String(error)}` }];
    }
  });
}
