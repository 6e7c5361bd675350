/** The steps of a terminal's read, which say whether the leader was asked. */
import type { Leg } from "../../../../../engine/index.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import type { Chain } from "../../model/chain.ts";
import { loggedReadChain } from "../raft/read-chain.ts";
import { requestOf } from "./write-chain.ts";

export function readChain(view: Mirror, legs: readonly Leg[]): Chain {
  const request = requestOf(view, legs);
  return loggedReadChain(view, legs, {
    needsMajority: true,
    isConfirmed: request?.steps.some(({ stage }) => stage === "confirmed") === true,
    hasFailed: request?.error != null,
    isAwaited: request?.outcome === "pending" && request.isCancelled !== true,
  });
}
