/**
 * Validates messages and proposals before the peer handles them. Each function returns null, or a description of why no
 * correct peer could have sent the input.
 */
import { ConfChangeMalformed, decodeConfChange } from "./conf-change.ts";
import { isCoherent } from "./configuration.ts";
import { type AppendEntries, isFromLeader, type Message, type NodeId, type Proposal } from "./types.ts";

function isCounter(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 0;
}

/** @param id the receiver */
export function whyMalformed(id: NodeId, message: Message): string | null {
  if (message.to !== id) return `addressed to ${message.to}`;
  if (!isCounter(message.term)) return `term ${message.term}`;
  if (message.from === message.to && isFromLeader(message)) return "a leader's message to itself";
  const { type } = message;
  switch (message.type) {
    case "AppendEntries":
      return whyBadAppend(message);
    case "Heartbeat":
      return isCounter(message.leaderCommit) ? null : `commit ${message.leaderCommit}`;
    case "AppendEntriesReply":
      return isCounter(message.index) && isCounter(message.hint.index) && isCounter(message.hint.term)
        ? null
        : `index ${message.index}, hint ${message.hint.term}/${message.hint.index}`;
    case "RequestVote":
      return isCounter(message.last.index) && isCounter(message.last.term) && message.last.term <= message.term
        ? null
        : `a candidate of term ${message.term} with last entry ${message.last.term}/${message.last.index}`;
    case "InstallSnapshot": {
      const { last, conf } = message.snapshot;
      if (!isCounter(last.term) || !isCounter(last.index)) return `a snapshot up to ${last.term}/${last.index}`;
      return isCoherent(conf) ? null : "a snapshot whose membership contradicts itself";
    }
    case "ForwardProposal":
      return whyBadProposals(message.entries);
    case "HeartbeatReply":
    case "RequestVoteReply":
    case "TimeoutNow":
    case "ForwardTransfer":
    case "ReadIndex":
      return null;
    case "ReadIndexReply":
      return isCounter(message.index) ? null : `index ${message.index}`;
    default:
      return `unknown type ${type}`;
  }
}

/** Indexes must be consecutive, and terms must not decrease or exceed the leader's. */
function whyBadAppend({ prev, entries, term, leaderCommit }: AppendEntries): string | null {
  if (!isCounter(prev.index) || !isCounter(prev.term)) return `prev ${prev.term}/${prev.index}`;
  if (!isCounter(leaderCommit)) return `commit ${leaderCommit}`;
  let before = prev;
  for (const entry of entries) {
    if (entry.index !== before.index + 1 || entry.term < before.term || entry.term > term)
      return `entry ${entry.term}/${entry.index} after ${before.term}/${before.index} in term ${term}`;
    before = entry;
  }
  return null;
}

export function whyBadProposals(proposals: readonly Proposal[]): string | null {
  if (proposals.length === 0) return "a proposal of nothing";
  for (const { type, data } of proposals) {
    if (type === "normal") continue;
    try {
      decodeConfChange(type, data);
    } catch (error) {
      if (error instanceof ConfChangeMalformed) return error.message;
      throw error;
    }
  }
  return null;
}
