/**
 * A test that CI never runs goes stale, and its feature can break unseen. So the long tier may hold only variants of
 * browser tests that CI does run.
 */
import type { JSONReportSuite } from "@playwright/test/reporter";
import { readJson } from "../lib/files.ts";
import { runPackage, TOOLS } from "../lib/process.ts";
import { result } from "./results.ts";
import type { Context, Outcome } from "./runners.ts";

interface ListedTest {
  readonly file: string;
  /** The tests of one loop have the same line. */
  readonly line: number;
  readonly title: string;
  /** The title that it gave to `variantOf` in `e2e/browser/tiers.ts`. */
  readonly variantOf: string | undefined;
}

/** @returns what CI lacks */
export function tierProblems(inCi: readonly ListedTest[], long: readonly ListedTest[]): string[] {
  const problems = long.flatMap(({ file, line, title, variantOf }) => {
    const inFile = inCi.filter((test) => test.file === file);
    if (inFile.length === 0) return `${file} has no test in CI.`;
    if (variantOf !== undefined)
      return inCi.some((test) => test.title.startsWith(variantOf))
        ? []
        : `${file}:${line} is a variant of "${variantOf}", but no test in CI has that title.`;
    if (inFile.some((test) => test.line === line)) return [];
    return `${file}:${line} "${title}" runs only in the long tier. Remove @long, or name its test in CI with variantOf.`;
  });
  return [...new Set(problems)];
}

function testsIn({ specs, suites = [] }: JSONReportSuite): ListedTest[] {
  const own = specs.map(({ file, line, title, tests }) => ({
    file,
    line,
    title,
    variantOf: tests[0]?.annotations.find(({ type }) => type === "variant of")?.description,
  }));
  return [...own, ...suites.flatMap(testsIn)];
}

/**
 * @param report a file for Playwright's list
 * @param tier the variable that selects the tier
 */
async function listTests(report: string, tier: NodeJS.ProcessEnv): Promise<ListedTest[]> {
  const env = { ...tier, PLAYWRIGHT_JSON_OUTPUT_NAME: report };
  const args = ["test", "--list", "--reporter=json"];
  const { code, output } = await runPackage(TOOLS.playwright, args, { output: "keep", env });
  if (code !== 0) throw new Error(`Playwright could not list the tests. Run npm run e2e -- --list.\n${output}`);
  return readJson(report).suites.flatMap(testsIn);
}

export async function browserTiers({ report }: Context): Promise<Outcome> {
  const inCi = await listTests(report, { E2E_LONG: undefined });
  const problems = tierProblems(inCi, await listTests(report, { E2E_LONG: "1" }));
  return { ...result(problems.length === 0 ? { passed: 1 } : { failed: 1 }), output: problems.join("\n") };
}
