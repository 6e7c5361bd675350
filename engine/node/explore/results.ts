/** What a search found. The text, JSON and JUnit reports are views of this. */
import type { Saved } from "../save.ts";
import type { ShellLine } from "../shell.ts";
import type { PlannedResult } from "../../verify/search/search.ts";
import type { PlannedRun, CleanRun } from "./planned-runs.ts";
import type { Narrative } from "./narrative.ts";

export const EXIT = { nothingFound: 0, failure: 1, couldNotRun: 2 } as const;

export interface Failure extends Saved {
  readonly narrative: Narrative;
  /** Null if the command hung. */
  readonly exitCode: number | null;
  /** The last lines of the output, those that state an error, and the file that has all of it. */
  readonly output: readonly string[];
  readonly errorLines: readonly string[];
  readonly outputFile: string | null;
  /** The command that injects the same fault, for each shell that needs its own line. */
  readonly reproduce: readonly [ShellLine, ...ShellLine[]];
}

export interface Result {
  readonly planned: PlannedRun;
  /** The fault line. */
  readonly fault: string;
  readonly status: PlannedResult<PlannedRun, unknown>["status"];
  /** Why the case is unconfirmed or was not tested. */
  readonly reason: string | null;
  /** The number of the case's first run. The clean run is number 1. */
  readonly run: number;
  readonly seconds: number;
  /** In how many of its runs with the fault a failure occurred, once it has been rerun. */
  readonly repeated?: { readonly failed: number; readonly of: number } | undefined;
  readonly failure: Failure | null;
}

/** It is filled in as the search proceeds, so that an interrupted search has a report too. */
export class Findings {
  /** What the clean run showed. Null until it has passed. */
  clean: CleanRun | null = null;
  /** Whether two clients competed in any run. */
  hasCompeted = false;
  /** The number of cases in this shard. */
  planned = 0;
  /** Whether the search has cases, but all belong to other shards. */
  isEmptyShard = false;
  readonly results: Result[] = [];
  /** The fault lines of the cases that did not run. */
  untried: readonly string[] = [];
  readonly warnings = new Set<string>();
  /** Every run of the command: the clean run, the cases and their reruns. */
  runs = 0;
  /** The time during which the command ran, summed over the runs. */
  commandSeconds = 0;
  /** Why the search could not run or finish. */
  error: string | null = null;
  isInterrupted = false;

  count(status: Result["status"]): number {
    return this.results.filter((result) => result.status === status).length;
  }

  get exitCode(): number {
    if (this.count("failed") > 0) return EXIT.failure;
    return this.error === null ? EXIT.nothingFound : EXIT.couldNotRun;
  }
}
