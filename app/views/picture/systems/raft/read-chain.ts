/** The steps of a read, which say whether the leader was asked. */
import type { Leg } from "../../../../../engine/index.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { type Chain, hasArrived, isQuiet, ofKind, type StepName, stepsOf, type StepState } from "../../model/chain.ts";

interface Read {
  /** For a linearizable read, the leader checks with a round of heartbeats that it still leads. */
  readonly needsMajority: boolean;
  /** Its member knows the index that it must wait for. */
  readonly isConfirmed: boolean;
  readonly hasFailed: boolean;
  /** Its client still waits for the answer. */
  readonly isAwaited: boolean;
}

export function loggedReadChain(view: Mirror, legs: readonly Leg[], read: Read): Chain {
  const { needsMajority, isConfirmed, hasFailed, isAwaited } = read;
  const [first] = legs;
  const isLinearizable = first?.cause?.is === "read" && first.cause.isLinearizable;
  const someArrived = (some: readonly Leg[]): boolean => some.some((leg) => hasArrived(leg, view.at));
  const asksLeader = ofKind(legs, "index-request").length > 0;
  const hasBegun = asksLeader || ofKind(legs, "check").length > 0 || isConfirmed;
  const isOnFollower = hasBegun ? asksLeader : first?.to !== view.status.leader;
  const progress: [StepName, boolean][] = [
    ["reads", someArrived(ofKind(legs, "read"))],
    ["consults", isConfirmed || someArrived(ofKind(legs, "index-request"))],
    ["confirms", isConfirmed],
    ["answers", !hasFailed && someArrived(ofKind(legs, "answer"))],
  ];
  const applies = ([name]: (typeof progress)[number]): boolean =>
    name === "consults" ? isLinearizable && isOnFollower : name !== "confirms" || (isLinearizable && needsMajority);
  const stateOf = (): StepState => {
    if (!isQuiet(legs, view)) return "now";
    return isAwaited ? "stuck" : "failed";
  };
  return {
    id: first?.id ?? 0,
    kind: "read",
    steps: stepsOf(progress.filter(applies), stateOf),
    legs,
    entry: undefined,
  };
}
