/** Assigns Raft's messages to chains: copies of entries and their acknowledgements, and the messages of campaigns. */
import type { Micros } from "../../../base/units.ts";
import type { Message } from "../../../raft/types.ts";
import type { Sending } from "./legs.ts";
import type { OpenChain, OpenChains } from "./open-chains.ts";

type Of<Type extends Message["type"]> = Extract<Message, { readonly type: Type }>;

/** A leader needs a few round trips to find where a follower's log ends. They belong to one catch-up. */
const CATCH_UP_LASTS: Micros = 500_000;

export function addRaftLegs(chains: OpenChains, sending: Sending, message: Message): void {
  switch (message.type) {
    case "AppendEntries":
      return onAppend(chains, sending, message);
    case "InstallSnapshot":
      return catchUp(chains, sending, message, message.snapshot.last);
    case "AppendEntriesReply":
      return onAppendReply(chains, sending, message);
    case "RequestVote":
      return onVoteRequest(chains, sending, message);
    case "RequestVoteReply":
      return onVote(chains, sending, message);
    default:
  }
}

function onAppend(chains: OpenChains, sending: Sending, message: Of<"AppendEntries">): void {
  const { prev, entries, leaderCommit } = message;
  if (entries.length === 0) return;
  const carried = chains.all.filter(
    ({ entry, pendingAt }) => entry && pendingAt && entries[entry.index - prev.index - 1]?.term === entry.term,
  );
  // A follower that lacks only pending entries is not behind.
  const last = entries.findLast(({ index }) => index <= leaderCommit);
  if (last !== undefined) catchUp(chains, sending, message, last);
  for (const chain of carried) copy(chains, sending, message, chain);
}

function catchUp(
  chains: OpenChains,
  sending: Sending,
  message: Of<"AppendEntries" | "InstallSnapshot">,
  { term, index }: NonNullable<OpenChain["entry"]>,
): void {
  const { at, sent } = sending;
  if (sent.lost !== null) return;
  // The follower's next reply answers this message, and must not revive the chains whose copies it has missed.
  for (const chain of chains.all)
    if (chain.pendingAt === undefined && chain.unacknowledged?.some((one) => one.startsWith(`${sent.to} `)))
      chains.amend(chain, { unacknowledged: chain.unacknowledged.filter((one) => !one.startsWith(`${sent.to} `)) });
  const entry = { term, index };
  const cause = { is: "catch-up", isSnapshot: message.type === "InstallSnapshot" } as const;
  const known = chains.all.findLast(
    (chain) => chain.cause.is === "catch-up" && chain.subject === sent.to && at - chain.startedAt < CATCH_UP_LASTS,
  );
  const chain = known ? chains.amend(known, { entry }) : chains.open({ cause, startedAt: at, subject: sent.to, entry });
  copy(chains, sending, message, chain);
}

function copy(chains: OpenChains, sending: Sending, { to, term }: Message, chain: OpenChain): void {
  const follower = `${to} ${term}`;
  const { unacknowledged = [] } = chain;
  if (!unacknowledged.includes(follower)) chains.amend(chain, { unacknowledged: [...unacknowledged, follower] });
  chains.send("copy", sending, chain);
}

function onAppendReply(chains: OpenChains, sending: Sending, reply: Of<"AppendEntriesReply">): void {
  if (reply.rejected) return;
  const follower = `${reply.from} ${reply.term}`;
  for (const chain of chains.all) {
    const { entry, unacknowledged } = chain;
    if (entry === undefined || reply.index < entry.index || !unacknowledged?.includes(follower)) continue;
    // If this reply is lost, a later one commits the entry.
    if (sending.sent.lost === null)
      chains.amend(chain, { unacknowledged: unacknowledged.filter((other) => other !== follower) });
    chains.send("ack", sending, chain);
  }
}

/** The latest campaign of a member, and the term that it asks for. */
export function campaignOf(chains: OpenChains, candidate: string): readonly [OpenChain, term: number] | [] {
  const chain = chains.all.findLast(({ cause, subject }) => cause.is === "campaign" && subject === candidate);
  return chain?.cause.is === "campaign" ? [chain, chain.cause.term] : [];
}

function onVoteRequest(chains: OpenChains, sending: Sending, { term, pre, transfer }: Of<"RequestVote">): void {
  const { at, from } = sending;
  const [last, lastTerm] = campaignOf(chains, from);
  // Failed pre-votes repeat with the same term, and each round is a chain of its own.
  const isSame = last !== undefined && lastTerm === term && (!pre || last.startedAt === at);
  const cause = { is: "campaign", term, isTransfer: transfer } as const;
  const chain = isSame ? last : chains.open({ cause, startedAt: at, subject: from });
  chains.send(pre ? "pre-vote-request" : "vote-request", sending, chain);
}

function onVote(chains: OpenChains, sending: Sending, { to, term, granted, pre }: Of<"RequestVoteReply">): void {
  const [chain, wanted] = campaignOf(chains, to);
  if (chain === undefined || (granted && term !== wanted)) return;
  const vote = pre ? "pre-vote" : "vote";
  chains.send(granted ? vote : "refusal", sending, chain);
}
