/** A conformance suite: recognises and runs one system's recorded test cases. */
export interface Suite {
  /** Whether a file found in a folder is a test case. A file named on the command line always is. */
  isCase(path: string): boolean;
  /** Returns a description of the failure, or null. Throws only for a bug in the suite. */
  run(path: string, text: string): Promise<string | null>;
}

/** JSON with sorted keys and without undefined values. */
export function canonicalJson(value: unknown): string | undefined {
  return JSON.stringify(value, (_key, inner: unknown) =>
    inner !== null && typeof inner === "object" && !Array.isArray(inner)
      ? Object.fromEntries(Object.entries(inner).sort(([a], [b]) => (a < b ? -1 : 1)))
      : inner,
  );
}
