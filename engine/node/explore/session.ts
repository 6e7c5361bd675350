/** A whole search: the clean run, the plan and its cases. It prints as it goes. */
import { performance } from "node:perf_hooks";
import { stopObstacles } from "../client-signals.ts";
import { lockstepLines } from "../launcher.ts";
import { count } from "../log.ts";
import { hasRoomForOutput, saveOutput, saveRun } from "../save.ts";
import { Secrets } from "../secrets.ts";
import { evidenceOf, hasCompetition } from "./evidence/reader.ts";
import {
  type PlannedRun,
  PLANNED_RUNS_MAX,
  plannedRunsOf,
  type CleanRun,
  contendedTakes,
  defaultTimeout,
  holdsOf,
  isInShard,
  shortHoldWarning,
  stallsOf,
  TTL_MAX,
} from "./planned-runs.ts";
import { CACHED, Explorer } from "./explorer.ts";
import { endingOf, narrativeOf } from "./narrative.ts";
import type { Output } from "./output.ts";
import type { Progress } from "./progress.ts";
import { type Failure, Findings, type Result } from "./results.ts";
import type { Settings } from "./settings.ts";
import { OUTPUT_LINES, storyOf } from "./story.ts";
import {
  callTable,
  describeSeconds,
  estimatedSeconds,
  failureText,
  progressLine,
  whySlow,
  workerLines,
} from "./text.ts";
import { runTrial, type Trial, type TrialRequest } from "./trial.ts";

/** In seconds. It leaves time to download and compile dependencies. */
const CLEAN_RUN_LIMIT = 600;
const LAG_WARNING = 0.5;
/** A clean run shows its progress after this many seconds. */
const QUIET_START = 3;
/** The most extra runs that a partial search makes to learn whether clients can compete. */
const PROBES_MAX = 2;
const NO_COMPETITION =
  "No two clients competed for a key in any run, so this search did not test a lock. " +
  "Let two clients ask for the lock at the same time, or add --no-strict if the test uses no lock.";

export interface Printer {
  /** Prints a line with the program's name. */
  readonly log: (line: string) => void;
  readonly print: (text: string) => void;
  readonly progress: Pick<Progress, "show">;
}

export class SearchSession {
  readonly findings = new Findings();
  /** The output of the run that stopped the search, or that was interrupted. */
  errorOutput: Pick<Output, "lines" | "errorLines"> | undefined;
  readonly #settings: Settings;
  readonly #printer: Printer;
  /** Those of all runs so far, because a fault can keep a value that the test prints from reaching the cluster. */
  readonly #secrets = new Secrets();
  readonly #aborter = new AbortController();
  readonly #startedMs = performance.now();
  /** Results are reported in order, although saving a run file takes time. */
  #reported: Promise<void> = Promise.resolve();

  constructor(settings: Settings, printer: Printer) {
    this.#settings = settings;
    this.#printer = printer;
  }

  get seconds(): number {
    return (performance.now() - this.#startedMs) / 1_000;
  }

  /** Kills the running commands. Only the first error is reported. */
  readonly stop = (error: string, output?: Output): void => {
    if (this.#aborter.signal.aborted) return;
    this.findings.error = error;
    this.errorOutput = output;
    this.#aborter.abort();
  };

  async run(): Promise<void> {
    const clean = await this.#runClean();
    if (clean === null) return;
    const { findings } = this;
    const { all, own } = this.#plan(clean);
    const explorer = await this.#search(clean, own);
    if (findings.isEmptyShard || findings.error !== null || findings.count("failed") > 0) return;
    if (findings.count("not-tested") === findings.results.length)
      return this.stop("No fault could be tested, so this search says nothing about the command.");
    if (findings.hasCompeted) return;
    if (this.#settings.flags.strict === false)
      return this.#warn("no two clients competed for a key in any run, so this search did not test a lock");
    const tried = new Set(findings.results.map(({ planned }) => planned));
    const leftOut = all.filter((planned) => !tried.has(planned));
    if (!(await this.#competesUnder(leftOut, explorer))) this.stop(NO_COMPETITION);
  }

  /** `--shard` and `--max-runs` may have left out the only faults under which the clients meet. */
  async #competesUnder(leftOut: readonly PlannedRun[], explorer: Explorer): Promise<boolean> {
    for (const planned of stallsOf(leftOut).slice(0, PROBES_MAX)) {
      const [trial, { line }] = [await explorer.probe(planned), explorer.faultOf(planned)];
      if (trial === null) return false;
      if (trial.exitCode !== 0) this.#warn(`the command ${endingOf(trial)} with a fault that was left out: ${line}`);
      if (!this.findings.hasCompeted) continue;
      this.#warn(`clients competed only with a fault that was left out: ${line}`);
      return true;
    }
    return false;
  }

  async #runClean(): Promise<CleanRun | null> {
    const { timeout } = this.#settings;
    // The command line may contain a password, which is not known until a client has sent it.
    this.#printer.log("running the command without faults");
    const trial = await this.#runTrial({
      fault: null,
      limit: timeout ?? CLEAN_RUN_LIMIT,
      onProgress: (progress) => {
        if (this.seconds >= QUIET_START) this.#printer.progress.show(progressLine(progress, this.seconds));
      },
    });
    if (trial === null) return null;
    const problem = problemOf(trial);
    if (problem !== null) this.stop(problem, trial.output);
    else if (trial.output.hasCachedGoTest)
      this.#warn("go test printed a cached result for some packages, which are not searched; add -count=1");
    return problem === null ? { ...evidenceOf(trial.observed), seconds: trial.seconds } : null;
  }

  /** @returns the faults of the whole search, and those of this shard */
  #plan(clean: CleanRun): Record<"all" | "own", PlannedRun[]> {
    const { kinds, shard } = this.#settings;
    const { findings } = this;
    const [{ sites, total }, { log, print }] = [clean.calls, this.#printer];
    findings.clean = clean;
    log(
      `the command passed in ${clean.seconds.toFixed(1)} s, with ${count(total, "call", "calls")} (${sites.length} distinct):`,
    );
    print(callTable(sites).join("\n"));

    for (const line of workerLines(clean)) log(line);

    const { pause: obstacle } = stopObstacles(true);
    if (obstacle !== undefined) this.#warn(`no client is paused: ${obstacle}`);
    const all = plannedRunsOf(clean, obstacle === undefined ? kinds : kinds.filter((kind) => kind !== "pause"));
    const own = shard === null ? all : all.filter((planned) => isInShard(planned, shard));
    if (own.length > PLANNED_RUNS_MAX)
      this.#warn(`the ${own.length - PLANNED_RUNS_MAX} least promising faults are left out`);
    if (contendedTakes(clean).some(({ ttl }) => ttl > TTL_MAX))
      this.#warn(
        `no fault outlasts a TTL above ${TTL_MAX} s; add --expire-leases, or use a shorter TTL, which can hide other bugs`,
      );
    const shortHold = shortHoldWarning(clean);
    if (shortHold !== null && all.some(({ kind }) => kind === "pause")) this.#warn(shortHold);
    findings.planned = Math.min(own.length, PLANNED_RUNS_MAX);
    findings.isEmptyShard = own.length === 0 && all.length > 0;
    if (shard !== null) log(`shard ${shard.index}/${shard.count} has ${own.length} of the ${all.length} faults`);
    return { all, own: own.slice(0, PLANNED_RUNS_MAX) };
  }

  async #search(clean: CleanRun, cases: readonly PlannedRun[]): Promise<Explorer> {
    const { jobs, maxRuns, confirmations, flags } = this.#settings;
    const { findings } = this;
    const chosen = cases.slice(0, maxRuns);
    const remaining = new Set(chosen);
    // The clean run may have included compiling, so a faster run improves the estimate.
    let runSeconds = clean.seconds;
    const estimate = (): string => describeSeconds(estimatedSeconds([...remaining], runSeconds, jobs));
    const until = flags.all ? "" : "; the search stops at the first confirmed failure";
    if (chosen.length > 0)
      this.#printer.log(`${count(chosen.length, "fault", "faults")} to try, in about ${estimate()}${until}`);
    for (const line of whySlow(chosen, clean, jobs)) this.#printer.log(line);

    const explorer = new Explorer({
      clean,
      timeout: this.#settings.timeout ?? defaultTimeout(clean),
      jobs,
      confirmations,
      stopsAtFailure: flags.all !== true,
      runs: () => findings.runs,
      warn: (warning) => this.#warn(warning),
      runTrial: (request) => this.#runTrial(request),
      stop: this.stop,
      isStopped: () => this.#aborter.signal.aborted,
      onStart: (activity) => {
        const done = chosen.length - remaining.size;
        this.#printer.progress.show(`lockstep: ${done}/${chosen.length} done, ${estimate()} left; ${activity}`);
      },
      onResult: (result, failed) => {
        remaining.delete(result.planned);
        if (result.status === "passed") runSeconds = Math.min(runSeconds, result.seconds);
        this.#reported = this.#reported.then(() => this.#report(result, failed));
      },
    });
    await explorer.search(chosen);
    await this.#reported;
    findings.untried = [...remaining, ...cases.slice(chosen.length)].map((planned) => explorer.faultOf(planned).line);
    return explorer;
  }

  async #runTrial(request: TrialRequest): Promise<Trial | null> {
    const { signal } = this.#aborter;
    this.findings.runs += 1;
    const trial = await runTrial(this.#settings, request, signal, this.#secrets).catch((error: unknown) => {
      this.stop(error instanceof Error ? error.message : String(error));
      return null;
    });
    if (trial === null) return null;
    const { lag, violation } = trial.report;
    this.findings.hasCompeted ||= !signal.aborted && hasCompetition(trial.observed);
    this.findings.commandSeconds += trial.seconds;
    if (lag >= LAG_WARNING)
      this.#warn("the cluster's clock fell behind the wall clock, so leases and faults lasted longer than stated");
    if (violation !== null) this.#warn(`the simulated cluster failed: ${violation}`);
    if (this.findings.isInterrupted) this.errorOutput ??= { lines: trial.output.lines, errorLines: [] };
    return signal.aborted ? null : trial;
  }

  async #report(outcome: Omit<Result, "failure">, failed: Trial | null): Promise<void> {
    const result = { ...outcome, failure: failed === null ? null : await this.#describe(outcome, failed) };
    // The other jobs' failures must not bury the one that ended the search.
    const isLate = this.#settings.flags.all !== true && this.findings.count("failed") > 0;
    this.findings.results.push(result);
    if (result.failure === null) return;
    if (isLate) this.#printer.log(`also failed, but was not rerun: ${result.fault}`);
    else this.#printer.print(`\n${failureText(result, result.failure)}\n`);
  }

  async #describe({ planned, fault, status }: Omit<Result, "failure">, trial: Trial): Promise<Failure> {
    const { flags, command, clusterArgs } = this.#settings;
    const { exitCode, record, limit, output } = trial;
    const [{ lines, errorLines }, [injection]] = [output, trial.report.injected];
    const { clean } = this.findings;
    const usualHold = clean === null ? 0 : holdsOf(clean).at(-1);
    const narrative = narrativeOf(planned, trial, evidenceOf(trial.observed, clean?.workers), usualHold);
    const message = errorLines.length > 0 ? errorLines : lines.slice(-OUTPUT_LINES);
    const story = injection && storyOf(planned.kind, narrative, injection, record, message);
    const out = status === "failed" && this.findings.count("failed") === 0 ? flags.out : undefined;
    const warn = (problem: string): void => this.#warn(problem);
    const isBeside = out === undefined || hasRoomForOutput(out);
    const saved = await saveRun({ ...record, story }, { ...flags, out, mask: flags.mask !== false }, warn);
    const outputFile = await saveOutput(output.text, isBeside ? saved.runFile : null, warn);
    const own = [
      ...(flags.mask === false ? ["--no-mask"] : []),
      ...(exitCode === null ? ["--timeout", `${Math.ceil(limit)}s`] : []),
    ];
    const redacted = command.map((arg) => this.#secrets.redact(arg));
    const reproduce = lockstepLines("etcd", "--fault", fault, ...clusterArgs, ...own, "--", ...redacted);
    return { narrative, exitCode, output: lines, errorLines, outputFile, reproduce, ...saved };
  }

  #warn(warning: string): void {
    if (!this.findings.warnings.has(warning)) this.#printer.log(`warning: ${warning}`);
    this.findings.warnings.add(warning);
  }
}

/** Why a search cannot be planned from this run, or null if it can. */
function problemOf(trial: Trial): string | null {
  const { exitCode, calls, report, output } = trial;
  if (exitCode === 126 || exitCode === 127) return `The command could not be run: it ${endingOf(trial)}.`;
  const isAlone = report.clients.length === 0;
  const advice =
    "The test can take etcd's address from ETCD_ENDPOINTS or ETCD_URLS. If it uses localhost:2379, add --ports 2379,0,0.";
  if (exitCode !== 0) {
    const next = exitCode === null ? "Fix the test, or raise --timeout." : "Fix the test first.";
    return `The command ${endingOf(trial)} without any fault. ${isAlone ? `No client connected. ${advice}` : next}`;
  }
  if (isAlone) return output.hasCachedGoTest ? CACHED : `The command passed, but no client connected. ${advice}`;
  return calls.total === 0 ? "The command connected, but made no etcd call at which to inject a fault." : null;
}
