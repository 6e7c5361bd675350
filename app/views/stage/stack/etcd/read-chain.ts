/** The steps of a terminal's read, which say whether the leader was asked. */
import type { Leg } from "../../../../../engine/index.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { type Chain, hasArrived, isQuiet, ofKind, type StepName, type StepState, stepsOf } from "../chain.ts";
import { requestOf } from "./write-chain.ts";

export function readChain(view: Mirror, legs: readonly Leg[]): Chain {
  const [first] = legs;
  const request = requestOf(view, legs);
  const isLinearizable = first?.cause?.is === "read" && first.cause.isLinearizable;
  const someArrived = (some: readonly Leg[]): boolean => some.some((leg) => hasArrived(leg, view.at));
  const isConfirmed = request?.steps.some(({ stage }) => stage === "confirmed") === true;
  const asksLeader = ofKind(legs, "index-request").length > 0;
  const hasBegun = asksLeader || ofKind(legs, "check").length > 0 || isConfirmed;
  const isOnFollower = hasBegun ? asksLeader : first?.to !== view.status.leader;
  const progress: [StepName, boolean][] = [
    ["reads", someArrived(ofKind(legs, "read"))],
    ["consults", isConfirmed || someArrived(ofKind(legs, "index-request"))],
    ["confirms", isConfirmed],
    ["answers", request?.error == null && someArrived(ofKind(legs, "answer"))],
  ];
  const applies = ([name]: (typeof progress)[number]): boolean =>
    name === "consults" ? isLinearizable && isOnFollower : name !== "confirms" || isLinearizable;
  const stateOf = (): StepState => {
    if (!isQuiet(legs, view)) return "now";
    return request?.outcome === "pending" && request.isCancelled !== true ? "stuck" : "failed";
  };
  return {
    id: first?.id ?? 0,
    kind: "read",
    steps: stepsOf(progress.filter(applies), stateOf),
    legs,
    entry: undefined,
  };
}
