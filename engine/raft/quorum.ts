/**
 * Quorum arithmetic: the commit index and the result of a vote (§5.2, §5.3; thesis §4.3).
 *
 * A joint configuration has two halves, and a decision needs a majority of each. An empty half always agrees, so an
 * ordinary configuration is one whose outgoing half is empty.
 */
import type { LogIndex, NodeId } from "./types.ts";

export type VoteResult = "won" | "lost" | "pending";

/** Scratch space for `committedIndex`, which runs for every acknowledgement. */
const descending: LogIndex[] = [];

/**
 * The highest index that a majority of the half has acknowledged; Infinity for an empty half.
 *
 * Uses insertion sort, because a half has at most nine voters in practice and this allocates nothing.
 *
 * @param voters the voter count; smaller than `half.length` when the `count-learners` bug adds learners
 */
export function committedIndex(half: readonly { readonly match: LogIndex }[], voters = half.length): LogIndex {
  const n = half.length;
  if (voters === 0) return Number.POSITIVE_INFINITY;
  for (let i = 0; i < n; i += 1) {
    const match = half[i]?.match ?? 0;
    let at = i;
    while (at > 0 && (descending[at - 1] ?? 0) < match) {
      descending[at] = descending[at - 1] ?? 0;
      at -= 1;
    }
    descending[at] = match;
  }
  return descending[Math.floor(voters / 2)] ?? 0;
}

export function jointCommittedIndex(
  incoming: readonly { readonly match: LogIndex }[],
  outgoing: readonly { readonly match: LogIndex }[],
): LogIndex {
  return Math.min(committedIndex(incoming), committedIndex(outgoing));
}

/** Won once a majority has granted the vote; lost once that is impossible. */
export function voteResult(half: readonly NodeId[], votes: ReadonlyMap<NodeId, boolean>): VoteResult {
  const needed = half.length === 0 ? 0 : Math.floor(half.length / 2) + 1;
  let granted = 0;
  let open = 0;
  for (const id of half) {
    const vote = votes.get(id);
    if (vote === undefined) open += 1;
    else if (vote) granted += 1;
  }
  if (granted >= needed) return "won";
  return granted + open >= needed ? "pending" : "lost";
}

export function jointVoteResult(
  incoming: readonly NodeId[],
  outgoing: readonly NodeId[],
  votes: ReadonlyMap<NodeId, boolean>,
): VoteResult {
  const one = voteResult(incoming, votes);
  const other = voteResult(outgoing, votes);
  if (one === other) return one;
  return one === "lost" || other === "lost" ? "lost" : "pending";
}
