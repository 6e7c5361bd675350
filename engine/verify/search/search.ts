/** Runs the cases of a plan for `lockstep explore`, and confirms each failure with a rerun. */

export interface RunOutcome {
  /** `not-tested`: the run never reached the site, or the fault could not be injected there. */
  readonly status: "passed" | "failed" | "not-tested";
}

export interface PlannedResult<PlannedRun, Outcome> {
  readonly planned: PlannedRun;
  /** `unconfirmed`: the run failed, and its rerun did not or was cancelled. */
  readonly status: RunOutcome["status"] | "unconfirmed";
  /** The case's first run. */
  readonly outcome: Outcome;
}

export interface SearchOptions<PlannedRun, Outcome> {
  /** Returns null if the run was cancelled, which leaves the case untried. */
  readonly run: (planned: PlannedRun, isRerun: boolean) => Outcome | null | Promise<Outcome | null>;
  readonly onResult: (result: PlannedResult<PlannedRun, Outcome>) => void;
  /** Whether a failure counts only if a rerun fails too. A simulated run is deterministic and needs none. */
  readonly confirms?: boolean;
  /** Default: all cases run. */
  readonly stopsAtFailure?: boolean;
  /** The number of concurrent runs. Default: 1. */
  readonly jobs?: number;
  readonly isCancelled?: () => boolean;
}

export async function runSearch<PlannedRun, Outcome extends RunOutcome>(
  cases: Iterable<PlannedRun>,
  {
    run,
    onResult,
    confirms = false,
    stopsAtFailure = false,
    jobs = 1,
    isCancelled,
  }: SearchOptions<PlannedRun, Outcome>,
): Promise<void> {
  const queue = cases[Symbol.iterator]();
  let hasFailed = false;

  async function runCase(planned: PlannedRun): Promise<void> {
    const outcome = await run(planned, false);
    if (outcome === null) return;
    const isUnconfirmed = confirms && outcome.status === "failed" && (await run(planned, true))?.status !== "failed";
    const status = isUnconfirmed ? "unconfirmed" : outcome.status;
    hasFailed ||= status === "failed";
    onResult({ planned, status, outcome });
  }

  const isOver = (): boolean => (stopsAtFailure && hasFailed) || isCancelled?.() === true;
  async function work(): Promise<void> {
    while (!isOver()) {
      const next = queue.next();
      if (next.done === true) return;
      // Each job runs one case at a time.
      await runCase(next.value);
    }
  }

  await Promise.all(Array.from({ length: jobs }, work));
}
