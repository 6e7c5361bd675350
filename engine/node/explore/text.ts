/** The report of `lockstep explore` for people. */
import { lockstepLines } from "../launcher.ts";
import { count } from "../log.ts";
import { labelled } from "../shell.ts";
import { certainLock, type Site } from "./evidence/calls.ts";
import { type PlannedRun, type CleanRun, lockTtl } from "./planned-runs.ts";
import { coverageLines, coverageOf } from "./coverage.ts";
import { callText } from "./narrative.ts";
import { CHEAP_SECONDS } from "./priority.ts";
import type { Failure, Findings, Result } from "./results.ts";
import type { TrialProgress } from "./trial.ts";

/** In seconds. */
const LONG_SEARCH = 300;
const LISTED_CALLS_MAX = 40;
const LISTED_UNTESTED_MAX = 10;
const LOCK_STATES = { holds: "holding the lock", waits: "waiting", lost: "after losing the lock", none: "" };

export function callTable(sites: readonly Site[]): string[] {
  const rows = sites
    .slice(0, LISTED_CALLS_MAX)
    .map((site) => [
      site.client,
      callText(site),
      [
        LOCK_STATES[certainLock(site.first) ?? "none"],
        site.method === "Txn" && !site.isWrite ? "read-only" : "",
        site.count > 1 ? `${site.count} times` : "",
      ]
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
export function estimatedSeconds(cases: readonly PlannedRun[], cleanSeconds: number, jobs: number): number {
  return (
    cases.reduce((sum, { expected }) => sum + cleanSeconds + expected, 0) / Math.max(1, Math.min(jobs, cases.length))
  );
}

export function progressLine({ clients, calls, lastLine }: TrialProgress, seconds: number): string {
  const state =
    clients.length === 0
      ? "no client has connected yet"
      : `${count(clients.length, "client", "clients")} made ${count(calls, "call", "calls")}`;
  return `lockstep: still running after ${describeSeconds(Math.floor(seconds))}; ${state}${lastLine === undefined ? "" : `; last output: ${lastLine}`}`;
}

export function workerLines({ workers }: CleanRun): string[] {
  return [...workers].map(
    ([name, kind]) =>
      `${name} has several workers, which are told apart by their ${kind}; a pause stops them all, ` +
      `so the search also isolates one worker's ${kind === "leases" ? "lease" : "connection"}, and delays its reply`,
  );
}

/** Says why the estimate is long, if it is. */
export function whySlow(cases: readonly PlannedRun[], clean: CleanRun, jobs: number): string[] {
  const slow = cases.filter(({ expected }) => expected > CHEAP_SECONDS).length;
  if (estimatedSeconds(cases, clean.seconds, jobs) < LONG_SEARCH) return [];
  const parallel = jobs === 1 ? ["if your runs share no files or ports, --jobs 4 tries four at once"] : [];
  if (slow === 0)
    return [`each fault takes a whole run of the command, which took ${describeSeconds(clean.seconds)}`, ...parallel];
  return [
    `${slow} of them wait out the lock's TTL of ${lockTtl(clean)} s in real time, so the quick ones go first`,
    "a shorter TTL is faster, but hides the bugs that need a client to time out while another's key still lives",
    ...parallel,
  ];
}

export function describeSeconds(seconds: number): string {
  if (seconds < 90) return `${Math.ceil(seconds)} s`;
  return seconds < 5_400 ? `${Math.round(seconds / 60)} min` : `${(seconds / 3_600).toFixed(1)} h`;
}

export function failureText({ status, fault, run, reason, repeated }: Result, failure: Failure): string {
  const { narrative, output, errorLines, outputFile, reproduce, runFile, link } = failure;
  const tally = repeated === undefined ? "" : ` in ${repeated.failed} of ${repeated.of} runs`;
  const times = narrative.moments.map(({ time }) => `${time.toFixed(3)} s`);
  const width = Math.max(...times.map(({ length }) => length));
  return [
    `${status === "failed" ? "FAILED" : "UNCONFIRMED"} in run ${run}: ${fault}`,
    "",
    ...narrative.moments.map(({ sentence }, i) => `  ${times[i]?.padStart(width)}  ${sentence}`),
    ...narrative.ending.map((sentence) => `  ${sentence}`),
    ...outputBlock({ lines: output, errorLines }),
    "",
    status === "failed"
      ? `Confirmed: the command failed with this fault${tally}, and then passed without it.`
      : `Not confirmed: ${reason}.${tally && ` It failed${tally}.`}`,
    ...labelled("Reproduce", reproduce),
    ...(failure.exitCode === null ? ["           The command will hang, until --timeout ends it."] : []),
    ...(outputFile === null ? [] : [`Output:    ${outputFile}`]),
    ...(runFile === null ? [] : [`Run file:  ${runFile}`, ...labelled("Watch it", lockstepLines("open", runFile))]),
    ...(link === null ? [] : [`Link:      ${link}`]),
  ].join("\n");
}

export function outputBlock({
  lines,
  errorLines,
}: Readonly<Record<"lines" | "errorLines", readonly string[]>>): string[] {
  const [title, shown] =
    errorLines.length > 0
      ? (["The errors in its output", errorLines] as const)
      : (["The end of its output", lines] as const);
  return shown.length === 0 ? [] : ["", `  ${title}:`, ...shown.map((line) => `  | ${line}`)];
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
  const coverage = coverageOf(findings);
  return [
    ...(coverage !== null && failed === 0 ? coverageLines(coverage) : []),
    ...(coverage?.notTested ?? []).map((what) => `not tested: ${what}`),
    ...untested.slice(0, LISTED_UNTESTED_MAX).map(({ fault, reason }) => `not tested: ${fault} (${reason})`),
    `${tried} in ${count(runs, "run", "runs")} and ${describeSeconds(seconds)}: ${counts.join(", ")}`,
    ...(isClean
      ? ["nothing was found, which is not a proof: each run had one fault, and only the test judged it"]
      : []),
  ];
}
