/** The report of `lockstep explore` for people. */
import { lockstepLines } from "../launcher.ts";
import { count } from "../log.ts";
import { labelled } from "../shell.ts";
import type { Site } from "./calls.ts";
import type { Case } from "./cases.ts";
import { callText } from "./narrative.ts";
import type { Failure, Findings, Result } from "./results.ts";

const LISTED_CALLS_MAX = 40;
const LISTED_UNTESTED_MAX = 10;
const LOCK_STATES = { holds: "holding the lock", waits: "waiting", lost: "after losing the lock" };

export function callTable(sites: readonly Site[]): string[] {
  const rows = sites
    .slice(0, LISTED_CALLS_MAX)
    .map((site) => [
      site.client,
      callText(site),
      [site.lock === null ? "" : LOCK_STATES[site.lock], site.count > 1 ? `${site.count} times` : ""]
        .filter(Boolean)
        .join(", "),
    ]);
  const widths = [0, 1].map((column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)));
  const lines = rows.map((row) => `  ${row.map((cell, i) => cell.padEnd(widths[i] ?? 0)).join("  ")}`.trimEnd());
  return sites.length > rows.length
    ? [...lines, `  and ${sites.length - rows.length} more, which --json lists`]
    : lines;
}

/** Assumes that each fault adds its whole duration to the clean run's time. */
export function estimatedSeconds(cases: readonly Case[], cleanSeconds: number, jobs: number): number {
  return (
    cases.reduce((sum, { seconds }) => sum + cleanSeconds + seconds, 0) / Math.max(1, Math.min(jobs, cases.length))
  );
}

export function durationText(seconds: number): string {
  if (seconds < 90) return `${Math.ceil(seconds)} s`;
  return seconds < 5_400 ? `${Math.round(seconds / 60)} min` : `${(seconds / 3_600).toFixed(1)} h`;
}

export function failureText({ status, fault, run, reason }: Result, failure: Failure): string {
  const { narrative, output, reproduce, runFile, link } = failure;
  const times = narrative.moments.map(({ time }) => `${time.toFixed(3)} s`);
  const width = Math.max(...times.map(({ length }) => length));
  return [
    `${status === "failed" ? "FAILED" : "UNCONFIRMED"} in run ${run}: ${fault}`,
    "",
    ...narrative.moments.map(({ sentence }, i) => `  ${times[i]?.padStart(width)}  ${sentence}`),
    ...narrative.ending.map((sentence) => `  ${sentence}`),
    ...outputBlock(output),
    "",
    status === "failed"
      ? "Confirmed: the command failed again with this fault, and then passed without it."
      : `Not confirmed: ${reason}.`,
    ...labelled("Reproduce", reproduce),
    ...(runFile === null ? [] : [`Run file:  ${runFile}`, ...labelled("Watch it", lockstepLines("open", runFile))]),
    ...(link === null ? [] : [`Link:      ${link}`]),
  ].join("\n");
}

export function outputBlock(output: readonly string[]): string[] {
  return output.length === 0 ? [] : ["", "  The end of its output:", ...output.map((line) => `  | ${line}`)];
}

export function summaryLines(findings: Findings, seconds: number): string[] {
  const { results, planned, untried, runs } = findings;
  const untested = results.filter(({ status }) => status === "not-tested");
  const [failed, unconfirmed] = [findings.count("failed"), findings.count("unconfirmed")];
  const counts = [
    count(failed, "confirmed failure", "confirmed failures"),
    ...(unconfirmed > 0 ? [`${unconfirmed} unconfirmed`] : []),
    `${findings.count("passed")} passed`,
    ...(untested.length > 0 ? [`${untested.length} not tested`] : []),
    ...(untried.length > 0 ? [`${untried.length} not tried`] : []),
  ];
  const tried = `${results.length} of ${count(planned, "fault", "faults")} tried`;
  const isClean = findings.exitCode === 0 && unconfirmed === 0;
  return [
    ...untested.slice(0, LISTED_UNTESTED_MAX).map(({ fault, reason }) => `not tested: ${fault} (${reason})`),
    `${tried} in ${count(runs, "run", "runs")} and ${durationText(seconds)}: ${counts.join(", ")}`,
    ...(isClean
      ? ["nothing was found, which is not a proof: each run had one fault, and only the test judged it"]
      : []),
  ];
}
