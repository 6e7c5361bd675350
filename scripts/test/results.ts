/** Turns the runners' reports into one kind of result, and adds results up. */
import type { JSONReportSpec, JSONReportSuite } from "@playwright/test/reporter";

export interface Result {
  readonly passed: number;
  readonly failed: number;
  /** The reason for each skipped test; a stage that cannot start counts as one. */
  readonly skipped: string[];
  /** The tests that passed only on a retry. */
  readonly flaky: string[];
  /** The time that tests took, summed for a file when it is shown. */
  readonly times: [file: string, ms: number][];
}

const SLOWEST_SHOWN = 15;

export function result(counts: Partial<Result> = {}): Result {
  return { passed: 0, failed: 0, skipped: [], flaky: [], times: [], ...counts };
}

export function sum(results: readonly Result[]) {
  return result({
    passed: results.reduce((total, { passed }) => total + passed, 0),
    failed: results.reduce((total, { failed }) => total + failed, 0),
    skipped: results.flatMap(({ skipped }) => skipped),
    flaky: results.flatMap(({ flaky }) => flaky),
    times: results.flatMap(({ times }) => times),
  });
}

export function hasFailures({ failed, flaky }: Result) {
  return failed + flaky.length > 0;
}

/** A runner that crashed or found no test counts as one failure. */
export function withExitCode(counts: Result, exitCode: number) {
  const isBroken = exitCode !== 0 || counts.passed + counts.skipped.length === 0;
  return isBroken && !hasFailures(counts) ? { ...counts, failed: 1 } : counts;
}

/** Our command-line suites print one `skipped…: reason` line per skip, and their counts last. */
export function fromOutput(output: string) {
  const [, passed = 0, failed = 0] =
    [...output.matchAll(/^(\d+) (?:passed|caught), (\d+) (?:failed|not)$/gm)].at(-1) ?? [];
  const skipped = [...output.matchAll(/^skipped[^:\n]*: (.*)/gm)].map(([, reason = ""]) => reason);
  return result({ passed: Number(passed), failed: Number(failed), skipped });
}

export function fromPlaywright({
  suites = [],
  specs = [],
}: Pick<JSONReportSuite, "suites"> & { specs?: JSONReportSpec[] }): Result {
  const own = specs.flatMap(({ file, title, tests }) =>
    tests.map(({ status, annotations }) => {
      if (status === "flaky") return result({ flaky: [`${file}: ${title}`] });
      if (status !== "skipped") return result(status === "expected" ? { passed: 1 } : { failed: 1 });
      const reason = annotations.find(({ type }) => type === "skip" || type === "fixme")?.description;
      return result({ skipped: [reason ?? `no reason given for "${title}"`] });
    }),
  );
  const times: Result["times"] = specs.flatMap(({ file, tests }) =>
    tests.flatMap(({ results }) => results).map(({ duration }) => [`e2e/${file}`, duration] as [string, number]),
  );
  return sum([...own, result({ times }), ...suites.map(fromPlaywright)]);
}

export function format({ passed, failed, skipped, flaky }: Result) {
  return `${passed} passed, ${failed} failed, ${skipped.length} skipped${flaky.length > 0 ? `, ${flaky.length} flaky` : ""}`;
}

function slowestFiles({ times }: Result) {
  const byFile = new Map<string, number>();
  for (const [file, ms] of times) byFile.set(file, (byFile.get(file) ?? 0) + ms);
  const rows = [...byFile]
    .sort(([, a], [, b]) => b - a)
    .slice(0, SLOWEST_SHOWN)
    .map(([file, ms]) => `${(ms / 1_000).toFixed(1).padStart(7)} s  ${file}`);
  return rows.length === 0 ? [] : ["Slowest files:", ...rows];
}

export function summarize(total: Result): { text: string; exitCode: number } {
  const ranNothing = total.passed === 0 && !hasFailures(total);
  const final = ranNothing ? { ...total, failed: 1 } : total;
  const lines = [
    ...[...new Set(total.skipped)].map((why) => `Skipped ${total.skipped.filter((one) => one === why).length}: ${why}`),
    ...total.flaky.map((name) => `Flaky (passed only on retry): ${name}`),
    ...(ranNothing ? ["No test ran, which counts as a failure."] : []),
    ...slowestFiles(total),
    format(final),
  ];
  return { text: lines.join("\n"), exitCode: hasFailures(final) ? 1 : 0 };
}
