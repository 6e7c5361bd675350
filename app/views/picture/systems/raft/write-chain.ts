/** The steps of a write or an expiry through a Raft log, from the request to the clients that it wakes. */
import type { Leg } from "../../../../../engine/index.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import {
  type Chain,
  hasArrived,
  hasStopped,
  isApplied,
  isCommitted,
  isQuiet,
  lastMove,
  ofKind,
  quietSpan,
  type StepName,
  stepsOf,
  type StepState,
  wakingLegs,
} from "../../model/chain.ts";

interface Write extends Required<Pick<Chain, "legs" | "entry" | "isInVain">> {
  readonly wakesAnybody: boolean;
  /** Its client still waits for the answer. */
  readonly isAwaited: boolean;
}

export function loggedWriteChain(view: Mirror, write: Write): Chain {
  const { legs, entry, isInVain, wakesAnybody } = write;
  const { at, memberIds } = view;
  const [first] = legs;
  const someArrived = (some: readonly Leg[]): boolean => some.some((leg) => hasArrived(leg, at));
  const progress: [StepName, boolean][] = [
    ["asks", entry !== undefined],
    ["copies", isCommitted(entry) || someArrived(ofKind(legs, "copy"))],
    ["commits", isCommitted(entry)],
    ["changes", entry !== undefined && isApplied(entry) && !isInVain],
    ["wakes", someArrived(wakingLegs(legs))],
  ];
  const applies = ([name]: (typeof progress)[number]): boolean =>
    name === "copies" ? memberIds.length > 1 : name !== "wakes" || wakesAnybody;
  return {
    id: first?.id ?? 0,
    kind: first?.cause?.is === "expiry" ? "expiry" : "write",
    steps: stepsOf(progress.filter(applies), (name) => stateOf(name, view, write)),
    legs,
    entry,
    isInVain,
  };
}

function stateOf(name: StepName, view: Mirror, { legs, entry, isInVain, isAwaited }: Write): StepState {
  if (entry?.stage === "lost" || isInVain) return "failed";
  const messages: Partial<Record<StepName, Leg[]>> = {
    asks: ofKind(legs, "ask", "forward").slice(-1),
    copies: ofKind(legs, "copy"),
    wakes: wakingLegs(legs),
  };
  const tried = messages[name] ?? [];
  const isStopped = tried.length > 0 && tried.every((leg) => hasStopped(leg, view.at));
  if (!isStopped && !isQuiet(legs, view)) return "now";
  if ((name === "copies" || name === "commits") && isAboutToResend(view, legs)) return "now";
  if (name !== "asks") return "stuck";
  const why = tried[0]?.stop?.why;
  const maySucceed = why === undefined ? isAwaited : why !== "lost";
  return maySucceed ? "stuck" : "failed";
}

/** A leader that has its quorum back learns from the next heartbeat's answers that its copies were lost. */
function isAboutToResend(view: Mirror, legs: readonly Leg[]): boolean {
  const { at, status, timing } = view;
  const hasRegained = status.leader === ofKind(legs, "copy")[0]?.from && status.since >= lastMove(legs);
  return hasRegained && at < status.since + 2 * timing.tick * timing.heartbeatTicks + quietSpan(view);
}
