/** A cause as numbered steps. Each step's state follows from the legs so far, and never from what has yet to happen. */
import type { EntryView, Leg, LegKind, Micros } from "../../../../engine/index.ts";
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
  /** An election. */
  | "silence"
  | "timer"
  | "campaigns"
  | "votes"
  | "leads"
  /** A follower that is behind. */
  | "resends"
  | "catches-up";

/** A `stuck` step may still succeed, and a `failed` one never will. */
export type StepState = "done" | "now" | "stuck" | "failed" | "to-come";

export interface ChainStep {
  readonly name: StepName;
  readonly state: StepState;
}

export interface Chain {
  /** The id of its first leg, or 0 for an election without a candidate. */
  readonly id: number;
  readonly kind: "write" | "expiry" | "read" | "election" | "catch-up";
  readonly steps: readonly ChainStep[];
  readonly legs: readonly Leg[];
  readonly entry: EntryView | undefined;
}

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

export function isQuiet(legs: readonly Leg[], { at, network }: Mirror): boolean {
  return at >= lastMove(legs) + Math.max(QUIET_MIN, QUIET_TRIPS * network.latencyMax);
}

export const isCommitted = (entry: EntryView | undefined): boolean =>
  entry?.stage === "committed" || entry?.stage === "applied" || entry?.stage === "told";

export const isPending = (entry: EntryView | undefined): boolean =>
  entry?.stage === "proposed" || entry?.stage === "stored";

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
