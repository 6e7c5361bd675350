/** The requests and results of a fault search in a lock lab. All are plain JSON, because they cross to a worker. */
import type { Micros } from "../../base/units.ts";
import type { RunSpec } from "../../scenario/config.ts";
import type { RunToShare } from "../../scenario/run-file.ts";
import type { ProcessId } from "../../sim/command.ts";
import type { Account } from "../../trace/account.ts";
import type { FaultKind } from "./plan.ts";

export type LabFaultKind = Exclude<FaultKind, "lease-expiry">;

export type FailureKind = "overlap" | "stale-write" | "no-progress";

export interface LabSearchRequest {
  /** `config.lab` is required. */
  readonly spec: RunSpec;
  /** Whether to try pairs of faults instead of single ones. */
  readonly pairs?: boolean;
}

export interface LabFault {
  readonly kind: LabFaultKind;
  /** The client whose step triggers the fault. */
  readonly client: ProcessId;
  /**
   * `leader` is the Raft leader, the primary, or the first of independent servers. It is the target of `leader-crash`,
   * and can be that of a clock jump or a partition, which then cuts it off from the other servers but not from clients.
   */
  readonly target: "client" | "leader";
  /** The id of the client's program. */
  readonly program: string;
  readonly step: string;
  /** The fault is injected when the client reaches the step for the nth time, counting from 1. */
  readonly nth: number;
  /** How long after that it is injected. It is 0 except at a step that waits, such as the work itself. */
  readonly after: Micros;
  /** How long the fault lasts, or for a clock jump its signed size. Null for a client crash and a lost reply. */
  readonly duration: Micros | null;
  /** For a lost reply or a delayed request, the request's name in its system. */
  readonly request?: string;
}

/** One run of the search. */
export interface LabTrial {
  readonly spec: RunSpec;
  /** None, one or two. */
  readonly faults: readonly LabFault[];
}

export interface LabFailure {
  readonly kind: FailureKind;
  /** Simulation time. For `no-progress`, the end of the allowed wait. */
  readonly at: Micros;
  /** The earlier holder in an overlap, the stale writer, or the client that makes no progress. */
  readonly client: ProcessId;
  /** The later holder, or the client whose write was overwritten. */
  readonly other: ProcessId | null;
  /**
   * - For `overlap`: the message key `Overlap.why`.
   * - For `stale-write`: `overwrite`, or `miscount` if an increment of a versioned row was lost or applied twice.
   * - For `no-progress`: `waits`; `threw` if the client's program ended with an exception; or `unlisted` if a running
   *   service stays missing from its registry.
   */
  readonly cause: string;
}

export interface LabTrialResult {
  readonly trial: LabTrial;
  readonly status: "passed" | "failed" | "not-tested";
  /** The first failure of each kind, in order of time. */
  readonly failures: readonly LabFailure[];
}

export interface InjectedLabFault {
  readonly fault: LabFault;
  /** Simulation time. `until` is null for a fault without a duration, or one that outlasts the run. */
  readonly at: Micros;
  readonly until: Micros | null;
  /** The client, or the server that crashed. */
  readonly targets: readonly ProcessId[];
}

/** A trial with everything needed to describe, draw, replay and share it. */
export interface LabTrialRun extends LabTrialResult {
  readonly injected: readonly InjectedLabFault[];
  /** In simulation time. */
  readonly account: Account;
  readonly recording: RunToShare;
}

export interface LabCell {
  readonly program: string;
  readonly step: string;
  readonly kind: LabFaultKind;
  /** The number of planned runs whose first fault is this one. */
  readonly runs: number;
}

export interface LabPlan {
  /** The run without faults. If it fails, the lock needs no fault to break. */
  readonly baseline: LabTrialResult;
  /** The faults that apply to this lock, in the order of the matrix's columns. */
  readonly kinds: readonly LabFaultKind[];
  /** The failures that are checked. A service registry, for example, has no exclusion. */
  readonly checked: readonly FailureKind[];
  /**
   * The steps that the baseline reached. A step has a cell for a delayed request only if it sends one, and for a lost
   * reply only if it waits for one.
   */
  readonly reached: readonly { readonly program: string; readonly step: string }[];
  readonly cells: readonly LabCell[];
  readonly runs: number;
  /** For pairs: the number of pairs of single faults, of which `runs` are sampled. Otherwise equal to `runs`. */
  readonly possibleRuns: number;
  /** The clients that get faults. With many clients, these are the first three and one of each program. */
  readonly victims: readonly ProcessId[];
  /** The durations of the timed faults, ascending. */
  readonly durations: readonly Micros[];
  /** A client makes no progress if, after all faults have ended, it waits this long while no client gets the lock. */
  readonly progressBound: Micros;
}

export type LabSearchUpdate =
  /** Always the first update. */
  | { readonly is: "plan"; readonly plan: LabPlan }
  | { readonly is: "result"; readonly result: LabTrialResult }
  /** The smallest counterexample so far for one kind of failure. It replaces the earlier one of that kind. */
  | { readonly is: "counterexample"; readonly failure: FailureKind; readonly run: LabTrialRun };
