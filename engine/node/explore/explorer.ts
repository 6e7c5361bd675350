/** Runs the cases of a plan, and decides whether a failure was caused by its fault. */
import { type RunOutcome, runSearch } from "../../verify/search/search.ts";
import { selectorOf, VaryingNames } from "./evidence/calls.ts";
import { type PlannedRun, type CleanRun, faultLine } from "./planned-runs.ts";
import { Gate } from "./gate.ts";
import { endingOf } from "./narrative.ts";
import type { Output } from "./output.ts";
import type { Result } from "./results.ts";
import type { Trial, TrialRequest } from "./trial.ts";

/** Clients that race for a lock may not make the same calls in the next run. */
const RERUN_ATTEMPTS = 3;
/** A failure after a lost lock is probably real, even if it needs luck to repeat. */
const FURTHER_RERUNS = 4;

export const CACHED =
  "go test printed a cached result without running the test. Add -count=1, as in: go test -count=1 ./...";

export interface ExplorerOptions {
  readonly clean: CleanRun;
  /** In seconds, without the fault's duration. */
  readonly timeout: number;
  readonly jobs: number;
  readonly stopsAtFailure: boolean;
  /** How often a failure must repeat, and the command must then pass without the fault. */
  readonly confirmations: number;
  /** The number of runs so far. */
  readonly runs: () => number;
  readonly warn: (warning: string) => void;
  /** Resolves to null if the search was stopped. */
  readonly runTrial: (request: TrialRequest) => Promise<Trial | null>;
  /** Ends the search and its runs. */
  readonly stop: (error: string, output: Output) => void;
  readonly isStopped: () => boolean;
  /** @param activity the fault line, or the purpose of a rerun */
  readonly onStart: (activity: string) => void;
  /** @param failed the failed run, if there is one */
  readonly onResult: (result: Omit<Result, "failure">, failed: Trial | null) => void;
}

interface Outcome extends RunOutcome, Pick<Result, "fault" | "reason" | "run"> {
  readonly trial: Trial;
}

export class Explorer {
  readonly #options: ExplorerOptions;
  readonly #names: VaryingNames;
  /** A rerun has the machine and the test's files to itself, so that other jobs cannot be the cause of a failure. */
  readonly #gate = new Gate();
  /** Why each unconfirmed failure is unconfirmed. */
  readonly #doubts = new Map<PlannedRun, string>();
  /** The failures in which a holder lost its lock. */
  readonly #suspects = new Set<PlannedRun>();
  readonly #tallies = new Map<PlannedRun, Result["repeated"]>();
  #hasConfirmed = false;

  constructor(options: ExplorerOptions) {
    this.#options = options;
    this.#names = new VaryingNames(options.clean.calls);
  }

  async search(cases: readonly PlannedRun[]): Promise<void> {
    const { jobs, stopsAtFailure, isStopped, onResult } = this.#options;
    await runSearch<PlannedRun, Outcome>(cases, {
      run: (planned, isRerun) => (isRerun ? this.#gate.alone(() => this.#confirm(planned)) : this.#try(planned)),
      onResult: ({ planned, status, outcome: { trial, ...outcome } }) => {
        const doubt = this.#doubts.get(planned) ?? "the search ended before a rerun could confirm it";
        const reason = status === "unconfirmed" ? doubt : outcome.reason;
        onResult(
          { ...outcome, planned, status, reason, seconds: trial.seconds, repeated: this.#tallies.get(planned) },
          outcome.status === "failed" ? trial : null,
        );
      },
      confirms: true,
      stopsAtFailure,
      jobs,
      isCancelled: isStopped,
    });
  }

  /** Runs the command with a fault, without judging the result. */
  async probe(planned: PlannedRun): Promise<Trial | null> {
    const fault = this.faultOf(planned);
    return await this.#start(`checking whether clients can compete: ${fault.line}`, fault, planned.seconds);
  }

  faultOf(planned: PlannedRun): NonNullable<TrialRequest["fault"]> {
    const selector = selectorOf(planned.site, this.#names.of(planned.site));
    return { line: faultLine(planned, selector), selector };
  }

  get #jobsHint(): string {
    return this.#options.jobs > 1 ? " (with --jobs, runs must not share files or ports)" : "";
  }

  async #try(planned: PlannedRun): Promise<Outcome | null> {
    const outcome = await this.#gate.together(() => this.#run(planned));
    if (outcome?.status === "failed" && hasLostLock(outcome.trial)) this.#suspects.add(planned);
    if (outcome?.status !== "not-tested" || outcome.trial.hasPausedDied) return outcome;
    if (outcome.trial.exitCode === 0) {
      if (outcome.trial.calls.total > 0) this.#names.learn(outcome.trial.calls);
      return this.faultOf(planned).line === outcome.fault ? outcome : await this.#try(planned);
    }
    this.#options.warn(`the command failed before a fault was injected, so the test is flaky${this.#jobsHint}`);
    await this.#gate.alone(() => this.#passesWithoutFault());
    return outcome;
  }

  /** A failure is confirmed if it repeats, and if the command still passes without the fault afterwards. */
  async #confirm(planned: PlannedRun): Promise<Outcome | null> {
    const { confirmations } = this.#options;
    const reruns: Outcome[] = [];
    const failures = (): Outcome[] => reruns.filter(({ status }) => status === "failed");
    const most = confirmations + (this.#suspects.has(planned) ? FURTHER_RERUNS : 0);
    while (failures().length < confirmations && reruns.length < most) {
      const rerun = await this.#rerun(planned);
      if (rerun === null) return null;
      reruns.push(rerun);
    }
    const tested = reruns.filter(({ status }) => status !== "not-tested");
    this.#tallies.set(planned, { failed: failures().length + 1, of: tested.length + 1 });
    const isConfirmed = failures().length >= confirmations;
    const outcome = reruns.find(({ status }) => (status === "failed") === isConfirmed) ?? null;
    if (outcome?.status === "passed")
      this.#doubts.set(planned, `it passed when it was rerun with the same fault${this.#jobsHint}`);
    if (outcome?.status === "not-tested") this.#doubts.set(planned, `in the reruns, ${outcome.reason}`);
    let passes: boolean | null = true;
    for (let i = 0; i < confirmations && passes === true; i += 1) passes = await this.#passesWithoutFault();
    if (passes === false) this.#doubts.set(planned, "the command then failed without a fault too");
    if (passes !== true) return null;
    this.#hasConfirmed ||= outcome?.status === "failed";
    return outcome;
  }

  async #rerun(planned: PlannedRun): Promise<Outcome | null> {
    let rerun = await this.#run(planned, "confirming: ");
    for (let attempt = 1; attempt < RERUN_ATTEMPTS && rerun?.status === "not-tested"; attempt += 1)
      rerun = await this.#run(planned, "confirming: ");
    return rerun;
  }

  /** Stops the search if the command fails, because later results would mean nothing. Null if it did not run. */
  async #passesWithoutFault(): Promise<boolean | null> {
    const trial = await this.#start("checking that the command still passes without a fault", null, 0);
    if (trial === null) return null;
    if (trial.exitCode === 0) return true;
    this.#options.stop(
      `The command passed at first, but now it ${endingOf(trial)} without any fault. ` +
        "The test is flaky, or it depends on files that an earlier run left behind.",
      trial.output,
    );
    return false;
  }

  async #run(planned: PlannedRun, purpose = ""): Promise<Outcome | null> {
    const [fault, run] = [this.faultOf(planned), this.#options.runs() + 1];
    const trial = await this.#start(purpose + fault.line, fault, planned.seconds);
    if (trial === null) return null;
    const reason = whyNotTested(trial);
    const status = reason !== null ? "not-tested" : trial.exitCode === 0 ? "passed" : "failed";
    return { status, reason, fault: fault.line, run, trial };
  }

  async #start(activity: string, fault: TrialRequest["fault"], faultSeconds: number): Promise<Trial | null> {
    const { runTrial, timeout, stopsAtFailure, stop, isStopped, onStart } = this.#options;
    if (isStopped() || (stopsAtFailure && this.#hasConfirmed)) return null;
    onStart(activity);
    const trial = await runTrial({ fault, limit: timeout + faultSeconds });
    if (trial === null || !trial.output.hasCachedGoTest || trial.report.clients.length > 0 || trial.exitCode !== 0)
      return trial;
    stop(CACHED, trial.output);
    return null;
  }
}

const hasLostLock = ({ report }: Trial): boolean =>
  report.events.some(
    (event) => "held" in event && event.held && event.type !== "acquired" && event.type !== "released",
  );

function whyNotTested(trial: Trial): string | null {
  const { report, exitCode, faulted } = trial;
  if (trial.hasPausedDied) return "a process died while it was paused, which is not the fault that was planned";
  if (report.injected.length > 0) return null;
  if (exitCode !== 0) return `the command ${endingOf(trial)} before the fault was injected`;
  if (report.clients.length === 0) return "no client connected";
  if (faulted === undefined) return "the call did not occur";
  return (
    report.events.findLast((event) => event.type === "warning")?.message ?? "the fault does not apply to that call"
  );
}
