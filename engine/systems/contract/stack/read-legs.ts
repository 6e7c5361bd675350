/** Assigns the messages of a ReadIndex round to the reads that wait for it. */
import type { Message } from "../../../raft/types.ts";
import type { LegKind } from "../../../trace/leg.ts";
import type { Sending } from "./legs.ts";
import { type OpenChain, OpenChains } from "./open-chains.ts";

const KINDS: Partial<Record<Message["type"], LegKind>> = {
  ReadIndex: "index-request",
  Heartbeat: "check",
  HeartbeatReply: "confirmation",
  ReadIndexReply: "index",
};

/** @param isWaiting whether the sender has received this read, and has no index for it yet */
export function addReadLegs(
  chains: OpenChains,
  sending: Sending,
  message: Message,
  isWaiting: (call: string, chain: OpenChain) => boolean,
): void {
  const context = "context" in message ? message.context : null;
  const kind = KINDS[message.type];
  if (context === null || kind === undefined) return;
  for (const chain of chains.all) {
    const { cause, round } = chain;
    if (cause.is !== "read" || !cause.isLinearizable) continue;
    // A request names no round. Its round is the first that its member begins after receiving it.
    const begins =
      isWaiting(cause.call, chain) && (kind === "index-request" || (kind === "check" && round === undefined));
    if (begins || round === context) chains.send(kind, sending, chains.amend(chain, { round: context }));
  }
}
