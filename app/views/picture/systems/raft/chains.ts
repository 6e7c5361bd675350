/** The steps of an election, and of a follower that catches up. */
import { type Leg, tablesOf } from "../../../../../engine/index.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { type Chain, hasArrived, isCommitted, isQuiet, ofKind, type StepName, stepsOf } from "../../model/chain.ts";
import { causeOf, culpritOf } from "./election-cause.ts";
import { splitVoteOf } from "./split-vote.ts";

export const isHandover = ([first]: readonly Leg[]): boolean =>
  first?.cause?.is === "campaign" && first.cause.isTransfer;

/** @param legs one campaign's, or none while every timer still runs */
export function electionChain(view: Mirror, legs: readonly Leg[]): Chain {
  const { at, status, candidacies } = view;
  const [first] = legs;
  const requests = ofKind(legs, "vote-request");
  const noOp = ofKind(legs, "propose")[0]?.entry;
  const entry = tablesOf(view)?.entries?.get(noOp ?? "");
  const hasWon = noOp !== undefined;
  const progress: [StepName, boolean][] = [
    ["silence", first !== undefined],
    ["timer", requests.length > 0],
    ["campaigns", requests.some((leg) => hasArrived(leg, at))],
    ["votes", hasWon],
    ["leads", isCommitted(entry)],
  ];
  const steps = progress.filter(([name]) => name !== "timer" || !isHandover(legs));
  const round = candidacies.findLast(({ candidate }) => candidate === first?.from);
  const hasFailed = hasWon ? entry?.stage === "lost" : status.leader === null && round?.outcome === "lost";
  const isSplit = splitVoteOf(view) !== null;
  const isStuck = first !== undefined && isQuiet(legs, view);
  return {
    id: first?.id ?? 0,
    kind: "election",
    steps: stepsOf(steps, (name) =>
      hasFailed || (isSplit && name === "votes") ? "failed" : isStuck ? "stuck" : "now",
    ),
    legs,
    entry,
    culprit: culpritOf(causeOf({ legs }, view)),
  };
}

export function catchUpChain(view: Mirror, legs: readonly Leg[]): Chain {
  // Only the last copy has all that the follower lacked.
  const entry = ofKind(legs, "copy").at(-1)?.entry;
  const acks = ofKind(legs, "ack").filter((leg) => leg.entry === entry);
  const progress = [
    ["resends", acks.length > 0],
    ["catches-up", acks.some((leg) => hasArrived(leg, view.at))],
  ] as const;
  const steps = stepsOf(progress, () => (isQuiet(legs, view) ? "stuck" : "now"));
  return { id: legs[0]?.id ?? 0, kind: "catch-up", steps, legs, entry: tablesOf(view)?.entries?.get(entry ?? "") };
}
