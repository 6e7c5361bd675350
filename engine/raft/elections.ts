/** Campaigning and voting (§5.2, §5.4.1; PreVote: thesis §9.6; leader lease: thesis §4.2.3). */
import { allVoters } from "./configuration.ts";
import type { Reason, VoteDetails } from "./events.ts";
import { compareEntryId } from "./log.ts";
import { jointVoteResult } from "./quorum.ts";
import { appendOwn, broadcastAppend } from "./replication.ts";
import { becomeCandidate, becomeFollower, becomeLeader, becomePreCandidate, drawElectionTimeout } from "./roles.ts";
import { emit, isPromotable, type PeerState, resetElectionTimer, send, sendAfterPersist } from "./state.ts";
import { NO_DATA, type RequestVote, type RequestVoteReply, type Term } from "./types.ts";

const EMPTY_ENTRY = [{ type: "normal", data: NO_DATA }] as const;

/**
 * Starts an election (etcd MsgHup), unless the peer is already leader, is not promotable, or has a committed but
 * unapplied membership change, which could alter the voters.
 */
export function startElection(peer: PeerState, why: Reason): void {
  const refusal = whyNotCampaign(peer);
  if (refusal !== null) return emit(peer, { type: "campaign-refused", term: peer.term, why: refusal });
  const pre = peer.preVote && why.rule !== "leadership-transfer";
  if (peer.emit !== null) peer.emit({ type: "election-started", term: peer.term, pre, last: peer.log.last(), why });
  campaign(peer, pre, why);
}

function whyNotCampaign(peer: PeerState): Reason | null {
  if (peer.role === "leader") return { rule: "already-leader" };
  if (!isPromotable(peer)) {
    const { own } = peer;
    return {
      rule: "not-promotable",
      member: own !== null,
      learner: own?.learner ?? false,
      snapshot: peer.log.pendingSnapshot !== null,
    };
  }
  if (peer.log.hasUnappliedConfChange())
    return { rule: "unapplied-conf-change", applied: peer.log.applied, commit: peer.log.commit };
  return null;
}

/** Requests votes from both halves of the configuration. A pre-vote carries the term of the would-be election. */
function campaign(peer: PeerState, pre: boolean, why: Reason): void {
  if (pre) becomePreCandidate(peer, why);
  else becomeCandidate(peer, why);
  const term = pre ? peer.term + 1 : peer.term;
  const last = peer.log.last();
  const transfer = why.rule === "leadership-transfer";
  for (const to of allVoters(peer.conf)) {
    if (to === peer.id) {
      // The candidate's own vote also counts only once it is durable.
      sendAfterPersist(peer, { type: "RequestVoteReply", from: peer.id, to, term, pre, granted: true });
      continue;
    }
    if (peer.emit !== null) peer.emit({ type: "vote-asked", to, pre, last, term: peer.term });
    send(peer, { type: "RequestVote", from: peer.id, to, term, pre, last, transfer });
  }
}

/**
 * Grants one vote per term, and only to a log at least as up to date as ours (§5.2, §5.4.1). A pre-vote is not binding,
 * so any candidate for a later term may get one. The peer does not check that it is a voter itself; the candidate's
 * configuration decides that.
 */
export function handleRequestVote(peer: PeerState, request: RequestVote): void {
  const free =
    peer.vote === request.from ||
    (peer.vote === null && peer.leader === null) ||
    (request.pre && request.term > peer.term);
  const ours = peer.log.last();
  if (!free) return refuseVote(peer, request, { rule: "one-vote-a-term", vote: peer.vote, leader: peer.leader });
  if (compareEntryId(request.last, ours) < 0 && !peer.broken.has("vote-without-log-check"))
    return refuseVote(peer, request, { rule: "log-up-to-date", theirs: request.last, ours });
  emit(peer, { type: "vote-cast", ...voteDetails(peer, request) });
  replyVote(peer, request, request.term, true);
  if (request.pre) return;
  // Under etcd's rule, the new term has already drawn a timeout.
  if (peer.constants.timerRule === "paper") drawElectionTimeout(peer);
  resetElectionTimer(peer);
  peer.vote = request.from;
}

function voteDetails(peer: PeerState, { from, pre, last, term: askedTerm }: RequestVote): VoteDetails {
  return {
    candidate: from,
    pre,
    theirs: last,
    ours: peer.log.last(),
    voteBefore: peer.vote,
    term: peer.term,
    askedTerm,
  };
}

export function refuseVote(peer: PeerState, request: RequestVote, why: Reason): void {
  emit(peer, { type: "vote-refused", ...voteDetails(peer, request), why });
  replyVote(peer, request, peer.term, false);
}

function replyVote(peer: PeerState, request: RequestVote, term: Term, granted: boolean): void {
  sendAfterPersist(peer, {
    type: "RequestVoteReply",
    from: peer.id,
    to: request.from,
    term,
    pre: request.pre,
    granted,
  });
}

/** Ignores a vote request if a leader was heard from within the election timeout. Returns whether it did. */
export function ignoredByLease(peer: PeerState, request: RequestVote): boolean {
  const { electionTicks } = peer.constants;
  const leased = peer.checkQuorum && peer.leader !== null && peer.electionElapsed < electionTicks;
  if (!leased || request.transfer || peer.leader === null) return false;
  emit(peer, {
    type: "vote-ignored",
    ...voteDetails(peer, request),
    why: { rule: "leader-lease", leader: peer.leader, elapsedTicks: peer.electionElapsed, electionTicks },
  });
  return true;
}

/** Counts each voter's first reply. On a win, becomes leader, or candidate after a pre-vote. On a loss, follower. */
export function tallyVote(peer: PeerState, reply: RequestVoteReply): void {
  if (!peer.votes.has(reply.from)) peer.votes.set(reply.from, reply.granted);
  const { granted, refused } = countVotes(peer);
  if (peer.emit !== null)
    peer.emit({
      type: "votes-tallied",
      from: reply.from,
      answer: reply.granted,
      pre: reply.pre,
      term: peer.term,
      granted,
      refused,
      answers: allVoters(peer.conf).map((id) => ({ id, granted: peer.votes.get(id) ?? null })),
    });
  const result = jointVoteResult(peer.conf.voters, peer.conf.votersOutgoing, peer.votes);
  if (result === "lost") becomeFollower(peer, peer.term, null, { rule: "votes-lost", granted, refused });
  if (result !== "won") return;
  if (peer.role === "pre-candidate") return campaign(peer, false, { rule: "pre-votes-won", granted, refused });
  becomeLeader(peer, { rule: "votes-won", granted, refused }, () => {
    // The no-op would be replicated with the old entries, and hide the bug of counting them.
    if (!peer.broken.has("skip-no-op") && !peer.broken.has("commit-old-term-by-counting")) appendOwn(peer, EMPTY_ENTRY);
  });
  broadcastAppend(peer);
}

/** Ignores replies from learners. */
function countVotes(peer: PeerState): { readonly granted: number; readonly refused: number } {
  let granted = 0;
  let refused = 0;
  for (const progress of peer.peers) {
    const vote: boolean | undefined = progress.learner ? undefined : peer.votes.get(progress.id);
    if (vote === true) granted += 1;
    if (vote === false) refused += 1;
  }
  return { granted, refused };
}
