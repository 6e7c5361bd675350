/** What `lockstep check` found, as the object that `--json` prints. The words are those of the page's search. */
import { describeFailure } from "../../views/report/describe.ts";
import { limitText, mistakeText } from "../../views/report/diagnosis-text.ts";
import { failureTitle } from "../../views/report/headline.ts";
import { faultTitle, verdictWord } from "../../views/report/lab-terms.ts";
import { lineOf } from "../../views/report/matrix-model.ts";
import { SEARCH_MESSAGES } from "../../views/report/messages.ts";
import { present } from "../../../engine/base/assert.ts";
import { SECOND } from "../../../engine/base/units.ts";
import { lockNamed } from "../../../engine/labs/catalog.ts";
import { serversLabel } from "../../../engine/labs/config.ts";
import { guessesIn, isDraft, splitSource } from "../../../engine/labs/own/driver.ts";
import { usesSentinel } from "../../../engine/labs/own/sentinel.ts";
import { isHolderShown, type LabSource } from "../../../engine/labs/own/source.ts";
import { versionsIn } from "../../../engine/systems/all/libraries.ts";
import { diagnosisOf } from "../../../engine/verify/search/diagnosis.ts";
import type { FailureKind, LabTrialResult, LimitKind, MistakeKind } from "../../../engine/verify/search/lab-types.ts";
import { rulesOf } from "../../../engine/verify/search/own/kinds/index.ts";
import {
  type CardRow,
  failureIn,
  reportCardOf,
  type UntestedReason,
  type Verdict,
} from "../../../engine/verify/search/report-card.ts";
import { type Installed, type OtherVersion, otherVersionsIn } from "./installed.ts";
import type { Checked, Example } from "./search.ts";
import { locate, type Located, type Paths } from "./source.ts";

const WORDS = SEARCH_MESSAGES.en;
const LOGS_MAX = 20;
export const NOT_TESTED = 2;

export interface ReportedCell {
  readonly fault: CardRow;
  readonly faultName: string;
  readonly property: FailureKind;
  readonly verdict: Verdict;
  readonly reason: UntestedReason | null;
  readonly runs: number;
  readonly failures: number;
  readonly text: string;
}

interface Diagnosed<Kind> extends Located {
  readonly kind: Kind;
  /** Null for a limit, and for a mistake that no one line makes. */
  readonly line: number | null;
  readonly message: string;
  readonly remedy: string;
}

export interface Counterexample extends Located {
  readonly fault: CardRow;
  readonly property: FailureKind;
  readonly title: string;
  readonly description: string;
  readonly clients: number;
  /** The line of the mistake, or else where the fault strikes. Without a fault, where the client at fault last was. */
  readonly line: number | null;
  readonly logs: readonly { readonly seconds: number; readonly client: string; readonly text: string }[];
}

/** How clients ended, if not by returning with their work done. */
export interface ReportedError extends Located {
  readonly ending: "threw" | "gave-up" | "never";
  readonly message: string | null;
  readonly runs: number;
}

interface ReportedDriver {
  /** The value of `--driver`. */
  readonly file: string | null;
  readonly isDraft: boolean;
  /** Empty unless the driver is a draft. */
  readonly guesses: readonly string[];
  readonly text: string;
}

export interface Report {
  readonly file: string;
  /** Null if the file is a client. */
  readonly driver: ReportedDriver | null;
  readonly verdict: "violated" | "no-violation" | "not-tested";
  readonly problem: (Located & { readonly message: string }) | null;
  readonly mistakes: readonly Diagnosed<MistakeKind>[];
  readonly limits: readonly Diagnosed<LimitKind>[];
  /** The kinds of mistake that `--allow` accepts, and those that could not be looked for. */
  readonly allowed: readonly MistakeKind[];
  readonly unchecked: readonly MistakeKind[];
  /** The libraries that are installed in another version than the one that ran. */
  readonly otherVersions: readonly OtherVersion[];
  readonly lab: {
    readonly system: string;
    readonly servers: number;
    readonly independent: boolean;
    readonly lock: string | null;
    readonly holder: LabSource["holder"];
    /** Null for an advisory lock. */
    readonly ttlSeconds: number | null;
    readonly longestWorkSeconds: number;
    readonly renews: boolean;
    readonly hasFixedWork: boolean;
    /** The program names sentinels, and was connected to the primary without them. */
    readonly skipsDiscovery: boolean;
    /** The imported packages, each as `NAME VERSION`. */
    readonly libraries: readonly string[];
    readonly runtime: LabSource["runtime"];
  } | null;
  readonly runs: number;
  /** The runs that were ended early because they seemed stuck. They count towards no "held" cell. */
  readonly cutRuns: number;
  readonly card: readonly ReportedCell[];
  /** The smallest run for each violated cell. */
  readonly counterexamples: readonly Counterexample[];
  readonly errors: readonly ReportedError[];
  readonly runFile: string | null;
}

/** The report on one of a module's functions that take a lock. */
export interface FunctionReport extends Report {
  /** Such as "acquire() at line 3". */
  readonly function: string;
}

export function reportOf(
  { file, driverFile }: Paths,
  { source, searched, problem, isTentative }: Checked,
  runFile: string | null,
  allowed: Report["allowed"],
  installed: Installed,
): Report {
  const stopped = problem === undefined ? null : { message: problem.untested, ...locate(source, problem.line) };
  const blank = {
    file,
    driver: driverIn(source, driverFile ?? null),
    problem: stopped,
    mistakes: [],
    limits: [],
    allowed,
    unchecked: [],
    otherVersions: [],
    lab: null,
    runs: 0,
    cutRuns: 0,
    card: [],
    counterexamples: [],
    errors: [],
    runFile,
  };
  if (searched === undefined) return { ...blank, verdict: "not-tested" };
  const { lab, results } = searched;
  const { holder, hasFixedWork, runtime, text, addresses } = present(lab.source, "a source");
  const runs = [...results.plan.baselines, ...results.jobs.flatMap((some = []) => some)].filter(
    ({ status }) => status !== "not-tested",
  );
  const card = reportCardOf(results).map((cell): ReportedCell => {
    const { row: fault, property, verdict, reason = null, failures } = cell;
    const word = verdictWord(WORDS, cell);
    const [faultName, text] = [faultTitle(WORDS, lab, fault), `${word} (${WORDS.detail(cell)})`];
    return { fault, faultName, property, verdict, reason, runs: cell.runs, failures, text };
  });
  const { mistakes, limits, unchecked, longestWork, isComplete } = diagnosisOf(results);
  const reported = mistakes.map((mistake) => {
    const { title, message, remedy } = mistakeText(mistake, "en");
    return { kind: mistake.kind, ...locate(source, mistake.line), message: `${title}. ${message}`, remedy };
  });
  if (isTentative) return { ...blank, verdict: "not-tested", mistakes: reported };
  const isViolated =
    card.some(({ verdict }) => verdict === "violated") || mistakes.some(({ kind }) => !allowed.includes(kind));
  const noRival = { message: "No run made two clients compete for the lock.", line: null };
  return {
    ...blank,
    verdict: !isComplete ? "not-tested" : isViolated ? "violated" : "no-violation",
    problem: stopped ?? (isComplete ? null : noRival),
    mistakes: reported,
    limits: limits.map((limit) => ({ kind: limit.kind, line: null, ...limitText(limit, "en") })),
    unchecked,
    otherVersions: otherVersionsIn(text, runtime, installed),
    lab: {
      system: serversLabel(lab),
      servers: lab.servers,
      independent: lockNamed(lab.system).independent === true,
      lock: isHolderShown(lab.source) ? lab.lock : null,
      holder,
      ttlSeconds: rulesOf(lab).hasTtl ? lab.params.ttl / SECOND : null,
      longestWorkSeconds: longestWork / SECOND,
      renews: rulesOf(lab).hasTtl && lab.params.beatFirst !== null,
      hasFixedWork,
      skipsDiscovery: usesSentinel(addresses),
      libraries: versionsIn(text, runtime),
      runtime,
    },
    runs: runs.length,
    cutRuns: runs.filter(({ cut }) => cut).length,
    card,
    counterexamples: searched.examples.map(counterexampleOf),
    errors: errorsIn(runs, source),
  };
}

/** The kinds of mistake that may be behind a violated cell without being reported, unless `--allow` accepts them. */
export function suspectsIn({ card, mistakes, limits, unchecked, allowed }: Report): MistakeKind[] {
  if (!card.some(({ verdict }) => verdict === "violated")) return [];
  const isExplained = mistakes.length + limits.length > 0;
  return [...unchecked, ...(isExplained ? [] : (["unexplained"] as const))].filter((kind) => !allowed.includes(kind));
}

export function exitCodeOf(report: Report, failsOnCells: boolean): number {
  const { verdict, mistakes, allowed } = report;
  if (verdict === "not-tested") return NOT_TESTED;
  if (failsOnCells) return Number(verdict === "violated");
  if (mistakes.some(({ kind }) => !allowed.includes(kind))) return 1;
  return suspectsIn(report).length > 0 ? NOT_TESTED : 0;
}

/** The report of the function that decides the exit code, with the mistakes of all. A failure outranks a question. */
export function moduleReportOf(
  functions: readonly FunctionReport[],
  failsOnCells: boolean,
): Report & { readonly functions: readonly FunctionReport[] } {
  const deciding =
    functions.find((one) => exitCodeOf(one, false) === 1) ??
    functions.find((one) => exitCodeOf(one, failsOnCells) === 1) ??
    functions.find((one) => exitCodeOf(one, failsOnCells) === NOT_TESTED) ??
    functions.find(({ verdict }) => verdict === "violated") ??
    functions[0];
  const { function: _, ...report } = present(deciding, "a function");
  // Functions that share a release share its mistake.
  const mistakes = functions
    .flatMap((one) => one.mistakes)
    .filter(
      ({ kind, line }, i, all) => line === null || i === all.findIndex((one) => one.kind === kind && one.line === line),
    );
  return { ...report, mistakes, runFile: functions.find(({ runFile }) => runFile)?.runFile ?? null, functions };
}

function driverIn(source: string, file: string | null): ReportedDriver | null {
  const { driver: text } = splitSource(source);
  if (text === undefined) return null;
  return { file, isDraft: isDraft(text), guesses: isDraft(text) ? guessesIn(text) : [], text };
}

function counterexampleOf({ cell, run, logs, stepOfFailure }: Example): Counterexample {
  const failure = present(failureIn(run, cell.property), "the cell's failure");
  const { faults, spec } = run.trial;
  const lab = present(spec.config.lab, "a lab");
  const mistake = run.diagnosis?.mistake;
  const site = faults[0] ?? { program: `${lab.system}-${lab.variant}`, step: stepOfFailure };
  return {
    fault: cell.row,
    property: cell.property,
    title: failureTitle(run, failure, "en"),
    description: describeFailure(run, failure, "en").join(" "),
    clients: lab.clients.length,
    ...locate(lab.source?.text ?? "", (mistake && mistake.at <= failure.at && mistake.line) || lineOf(site)),
    logs: logs
      .filter(({ at }) => at <= failure.at)
      .slice(-LOGS_MAX)
      .map(({ at, client, text }) => ({ seconds: (at - lab.warmUp) / SECOND, client, text })),
  };
}

function errorsIn(runs: readonly LabTrialResult[], source: string): ReportedError[] {
  const errors = new Map<string, ReportedError>();
  for (const { troubles } of runs) {
    // Messages that differ only in an id or a time are one error.
    const distinct = new Map(
      troubles.map((one) => [`${one.ending} ${one.line} ${one.error?.replaceAll(/\d+/g, "")}`, one]),
    );
    for (const [key, { ending, error, line, isReleasing }] of distinct) {
      const known = errors.get(key) ?? {
        ending: ending === "error" ? "threw" : ending,
        message: isReleasing ? "hangs in its release" : error,
        ...locate(source, line),
        runs: 0,
      };
      errors.set(key, { ...known, runs: known.runs + 1 });
    }
  }
  return [...errors.values()].sort((a, b) => b.runs - a.runs);
}
