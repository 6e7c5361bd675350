/** Turns the runners' reports into one kind of result, and adds results up. */

/**
 * @typedef {object} Result
 * @property {number} passed
 * @property {number} failed
 * @property {string[]} skipped the reason for each skipped test; a stage that cannot start counts as one
 * @property {string[]} flaky the tests that passed only on a retry
 * @property {[file: string, ms: number][]} times the time that tests took, summed for a file when it is shown
 */

const SLOWEST_SHOWN = 5;

/**
 * @param {Partial<Result>} counts
 * @returns {Result}
 */
export function result(counts = {}) {
  return { passed: 0, failed: 0, skipped: [], flaky: [], times: [], ...counts };
}

/** @param {readonly Result[]} results */
export function sum(results) {
  return result({
    passed: results.reduce((total, { passed }) => total + passed, 0),
    failed: results.reduce((total, { failed }) => total + failed, 0),
    skipped: results.flatMap(({ skipped }) => skipped),
    flaky: results.flatMap(({ flaky }) => flaky),
    times: results.flatMap(({ times }) => times),
  });
}

/** @param {Result} counts */
export function hasFailures({ failed, flaky }) {
  return failed + flaky.length > 0;
}

/**
 * A runner that crashed or found no test counts as one failure.
 *
 * @param {Result} counts
 * @param {number} exitCode
 */
export function withExitCode(counts, exitCode) {
  const isBroken = exitCode !== 0 || counts.passed + counts.skipped.length === 0;
  return isBroken && !hasFailures(counts) ? { ...counts, failed: 1 } : counts;
}

/**
 * Our command-line suites print one `skipped…: reason` line per skip, and their counts last.
 *
 * @param {string} output
 */
export function fromOutput(output) {
  const [, passed = 0, failed = 0] =
    [...output.matchAll(/^(\d+) (?:passed|caught), (\d+) (?:failed|not)$/gm)].at(-1) ?? [];
  const skipped = [...output.matchAll(/^skipped[^:\n]*: (.*)/gm)].map(([, reason = ""]) => reason);
  return result({ passed: Number(passed), failed: Number(failed), skipped });
}

/**
 * @param {Pick<import("@playwright/test/reporter").JSONReportSuite, "suites"> & { specs?: import("@playwright/test/reporter").JSONReportSpec[] }} suite
 * @returns {Result}
 */
export function fromPlaywright({ suites = [], specs = [] }) {
  const own = specs.flatMap(({ file, title, tests }) =>
    tests.map(({ status, annotations }) => {
      if (status === "flaky") return result({ flaky: [`${file}: ${title}`] });
      if (status !== "skipped") return result(status === "expected" ? { passed: 1 } : { failed: 1 });
      const reason = annotations.find(({ type }) => type === "skip" || type === "fixme")?.description;
      return result({ skipped: [reason ?? `no reason given for "${title}"`] });
    }),
  );
  /** @type {Result["times"]} */
  const times = specs.flatMap(({ file, tests }) =>
    tests
      .flatMap(({ results }) => results)
      .map(({ duration }) => /** @type {[string, number]} */ ([`e2e/${file}`, duration])),
  );
  return sum([...own, result({ times }), ...suites.map(fromPlaywright)]);
}

/** @param {Result} counts */
export function format({ passed, failed, skipped, flaky }) {
  return `${passed} passed, ${failed} failed, ${skipped.length} skipped${flaky.length > 0 ? `, ${flaky.length} flaky` : ""}`;
}

/** @param {Result} total */
function slowestFiles({ times }) {
  /** @type {Map<string, number>} */
  const byFile = new Map();
  for (const [file, ms] of times) byFile.set(file, (byFile.get(file) ?? 0) + ms);
  const rows = [...byFile]
    .sort(([, a], [, b]) => b - a)
    .slice(0, SLOWEST_SHOWN)
    .map(([file, ms]) => `${(ms / 1_000).toFixed(1).padStart(7)} s  ${file}`);
  return rows.length === 0 ? [] : ["Slowest files:", ...rows];
}

/**
 * @param {Result} total
 * @returns {{ text: string, exitCode: number }}
 */
export function summarize(total) {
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
