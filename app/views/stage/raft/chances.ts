/** Decides whether a candidate can still win, so that a hopeless one is not said to need votes. */
import { type Candidacy, linkKey, majority, type ProcessId } from "../../../../engine/index.ts";
import { cellAt } from "../../../shared/view/entries.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";

/** Positive if the first member's log is more up to date than the second's. */
function compareLogs({ members, logs }: Mirror, ...ids: [ProcessId, ProcessId]): number {
  const [a, b] = ids.map((id) => {
    const index = members.get(id)?.lastIndex ?? 0;
    return { index, term: index === 0 ? 0 : cellAt(logs.get(id), index)?.term };
  });
  // The term of an entry inside a snapshot is unknown here.
  return a?.term === undefined || b?.term === undefined ? 0 : a.term - b.term || a.index - b.index;
}

function mayGrant(view: Mirror, { candidate, term, pre, votes }: Candidacy, id: ProcessId): boolean {
  const vote = votes[id];
  const voter = view.members.get(id);
  if (id === candidate || vote?.counted === true) return vote?.answer === "granted";
  if (view.cuts.has(linkKey({ from: id, to: candidate }))) return false;
  if (vote !== undefined) return vote.answer === "granted";
  if (voter?.liveness !== "running" || view.cuts.has(linkKey({ from: candidate, to: id }))) return false;
  const hasVoted = voter.term > term || (voter.term === term && (pre || voter.votedFor !== null));
  return view.settings.broken.length > 0 || (!hasVoted && compareLogs(view, id, candidate) <= 0);
}

/** As things stand, and without a repair. With a rule of Raft switched off, only the network and the answers count. */
export function canWin(view: Mirror, candidacy: Candidacy): boolean {
  return candidacy.halves.every(
    (half) => half.filter((id) => mayGrant(view, candidacy, id)).length >= majority(half.length),
  );
}
