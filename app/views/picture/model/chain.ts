/** A cause as numbered steps. Each step's state follows from the legs so far, and never from what has yet to happen. */
import {
  idleSpeedOf,
  type Leg,
  type LegKind,
  type LogEntryView,
  type Micros,
  MS,
  type ProcessId,
  SECOND,
} from "../../../../engine/index.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";

export type StepName =
  /** A write or an expiry. */
  | "asks"
  | "copies"
  | "commits"
  | "changes"
  | "wakes"
  /** A read. */
  | "reads"
  | "consults"
  | "confirms"
  | "answers"
  /** An election. Raft's own picture tells the timer in `silence`, and so has a further step for the cause. */
  | "cause"
  | "silence"
  | "timer"
  | "campaigns"
  | "votes"
  | "leads"
  /** A failover, which also begins with a silence and a timer. */
  | "promotes"
  | "inherits"
  /** A follower that is behind. */
  | "resends"
  | "catches-up";

/** A `stuck` step may still succeed, and a `failed` one never will. */
export type StepState = "done" | "now" | "stuck" | "failed" | "to-come";

export interface ChainStep {
  readonly name: StepName;
  readonly state: StepState;
}

export interface StepModel extends ChainStep {
  readonly text: string;
}

export interface Chain {
  /** The id of its first leg, or 0 for an election without a candidate. */
  readonly id: number;
  readonly kind: "write" | "expiry" | "read" | "election" | "failover" | "catch-up";
  readonly steps: readonly ChainStep[];
  readonly legs: readonly Leg[];
  readonly entry: LogEntryView | undefined;
  /** Its request was carried out, but its condition was false. */
  readonly isInVain?: boolean;
  /** Its client's card shows a later request. */
  readonly isSuperseded?: boolean;
  /** The member whose fault has caused an election. */
  readonly culprit?: ProcessId | undefined;
}

/** A chain that is over stays this long. */
export const LINGERS: Micros = SECOND / 5;

/** A chain rests if none of its legs has moved for this many latencies. The Lock API reads twice before it answers. */
const QUIET_TRIPS = 12;
/** This covers an ordinary fsync, also on a network without latency. */
const QUIET_MIN: Micros = 50_000;

export const ofKind = (legs: readonly Leg[], ...kinds: LegKind[]): Leg[] =>
  legs.filter(({ kind }) => kinds.includes(kind));

export const hasArrived = ({ end, stop }: Leg, at: Micros): boolean => stop === undefined && end !== null && end <= at;

export const hasStopped = ({ stop }: Leg, at: Micros): boolean => stop !== undefined && stop.at <= at;

/** When the last leg came to rest, or will. */
export function lastMove(legs: readonly Leg[]): Micros {
  return Math.max(...legs.map(({ start, end, stop, takenAt }) => takenAt ?? stop?.at ?? end ?? start));
}

export const quietSpan = ({ network }: Mirror): Micros => Math.max(QUIET_MIN, QUIET_TRIPS * network.latencyMax);

export const isQuiet = (legs: readonly Leg[], view: Mirror): boolean => view.at >= lastMove(legs) + quietSpan(view);

export const isCommitted = (entry: LogEntryView | undefined): boolean =>
  entry?.stage === "committed" || entry?.stage === "applied" || entry?.stage === "told";

export const isApplied = ({ stage }: LogEntryView): boolean => stage === "applied" || stage === "told";

/** Whether the entry has no further stage to step to. */
export const isAtLastStage = ({ stage, isWatched }: LogEntryView): boolean =>
  (stage === "applied" && !isWatched) || stage === "told" || stage === "lost";

export const isPending = (entry: LogEntryView | undefined): boolean =>
  entry?.stage === "proposed" || entry?.stage === "stored";

export const changesLeader = (kind: Chain["kind"]): boolean => kind === "election" || kind === "failover";

/** The first step that is not done. */
export const currentStep = ({ steps }: Chain): ChainStep | undefined => steps.find(({ state }) => state !== "done");

/** @param stateOf the state of the first step that is not done */
export function stepsOf(
  progress: readonly (readonly [name: StepName, isDone: boolean])[],
  stateOf: (name: StepName) => StepState,
): ChainStep[] {
  const reached = progress.findIndex(([, isDone]) => !isDone);
  return progress.map(([name], i) => {
    if (reached < 0 || i < reached) return { name, state: "done" };
    return { name, state: i === reached ? stateOf(name) : "to-come" };
  });
}

/** The watch events, and the answers to blocked calls. */
export function wakingLegs(legs: readonly Leg[]): Leg[] {
  return ofKind(legs, "notify", "unblock");
}

export function isDeletion([first]: readonly Leg[]): boolean {
  const cause = first?.cause;
  return cause?.is === "expiry" || (cause?.is === "write" && (cause.action === "delete" || cause.action === "revoke"));
}

/** A chain that is older than this has ended and lingers, or is slow by itself. */
const FLEETING: Micros = 50 * MS;

/** At normal speed, a write is over before its steps could be read. */
export function isFleeting({ kind, isInVain = false, legs: [first] }: Chain, view: Mirror): boolean {
  // A client that polls fails again and again.
  return !changesLeader(kind) && (isInVain || view.at - (first?.start ?? 0) < FLEETING * idleSpeedOf(view));
}
