import { type Candidacy, linked, type ProcessId } from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import { cellAt } from "../../../shared/view/entries.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { isQuiet, ofKind } from "../model/chain.ts";
import { legsOf } from "../model/hops.ts";
import type { ClusterStatus, Headline } from "./cluster-status.ts";
import { describeStatus, partitionText } from "./cluster-text.ts";
import { STATUS_MESSAGES } from "./status-messages.ts";
import { RAFT_MESSAGES } from "../../stage/raft/messages.ts";
import { canWin } from "../../stage/raft/chances.ts";
import { latestElection, votesMissing } from "../../stage/raft/tally.ts";

/**
 * The Raft view's headline. A violated invariant stays in it for the rest of the run. An election that can succeed
 * takes priority over a leader that has lost quorum.
 * @param request the progress of the console's open request
 */
export function raftTitle(language: Language, view: Mirror, head: Headline, request: string | null): string {
  // The status counts by the newest configuration, but members that still have an older one can elect a leader.
  const isElectable = head.status.is.startsWith("majority") && view.status.hasQuorum;
  const status: ClusterStatus = isElectable ? { is: "waiting" } : head.status;
  const messages = RAFT_MESSAGES[language.lang];
  if (view.violation !== null) return STATUS_MESSAGES[language.lang].violated + messages.stop;
  // The tally beside the headline shows the first of the latest election's candidates.
  const open = latestElection(view.candidacies).find(({ outcome }) => outcome === "open");
  const isElecting = "term" in status ? status.is !== "leads" && (open?.term ?? 0) >= status.term : isElectable;
  if (isElecting && view.status.hasQuorum && open !== undefined) return candidacyText(view, open, language);
  if (status.is !== "leads") return describeStatus(language, status) + messages.stop;
  const partition = partitionText(language, head);
  if (partition !== null) return partition + messages.stop;
  if (request !== null) return request;
  if (isRepairing(view, status.leader, status.term)) return messages.repairs(status.leader, status.term);
  return describeStatus(language, status) + messages.stop;
}

/** While answers are on their way, the words for a hopeless candidate leave the result to them. */
function candidacyText(view: Mirror, candidacy: Candidacy, { lang }: Language): string {
  const { needs, needsPreVotes, tooFewVotes, tooFewPreVotes, asks } = RAFT_MESSAGES[lang];
  const { candidate, term, pre } = candidacy;
  if (isStalled(view, candidacy)) return (pre ? tooFewPreVotes : tooFewVotes)(candidate, term);
  if (!canWin(view, candidacy)) return asks(candidate, term, pre);
  return (pre ? needsPreVotes : needs)(candidate, votesMissing(candidacy), term);
}

/** Once its requests and their answers have come to rest, a candidate can only wait for the next timer. */
function isStalled(view: Mirror, { candidate, from: since }: Candidacy): boolean {
  const legs = ofKind(legsOf(view), "vote-request", "vote", "pre-vote-request", "pre-vote").filter(
    ({ from, to, start }) => start >= since && (from === candidate || to === candidate),
  );
  return legs.length > 0 && isQuiet(legs, view);
}

/** Whether a reachable follower has a conflicting entry, or lacks one from before the leader's term. */
function isRepairing({ members, logs, cuts }: Mirror, leader: ProcessId, term: number): boolean {
  const log = logs.get(leader);
  const conf = members.get(leader)?.conf;
  return [...(conf?.voters ?? []), ...(conf?.learners ?? [])].some((id) => {
    const member = members.get(id);
    if (member?.liveness !== "running" || member.term > term || !linked(cuts, leader, id)) return false;
    const [own, wanted] = [cellAt(logs.get(id), member.lastIndex), cellAt(log, member.lastIndex)];
    const conflicts = own !== undefined && member.lastIndex >= (log?.firstIndex ?? 1) && own.term !== wanted?.term;
    return conflicts || (cellAt(log, member.lastIndex + 1)?.term ?? term) < term;
  });
}
