/** The report of `lockstep explore --json`. docs/reference/explore.md lists the fields. */
import { coverageOf } from "./coverage.ts";
import type { Findings, Result } from "./results.ts";

export function jsonReport(findings: Findings, seconds: number): string {
  const { exitCode, error, isInterrupted, planned, runs, commandSeconds, untried } = findings;
  return JSON.stringify({
    exitCode,
    error,
    interrupted: isInterrupted,
    warnings: [...findings.warnings],
    planned,
    runs,
    seconds,
    commandSeconds,
    calls: (findings.clean?.calls.sites ?? []).map(({ client, method, key, lock, count }) => ({
      client,
      method,
      key,
      lock,
      count,
    })),
    results: findings.results.map(resultFields),
    untried,
    coverage: coverageOf(findings),
  });
}

function resultFields({ planned: { kind }, failure, ...result }: Result): object {
  if (failure === null) return { ...result, kind };
  const { narrative, exitCode, reproduce, ...rest } = failure;
  const summary = [...narrative.moments.map(({ sentence }) => sentence), ...narrative.ending];
  return { ...result, kind, summary, commandExitCode: exitCode, reproduce: reproduce[0].line, ...rest };
}
