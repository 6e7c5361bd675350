import { linked, type ProcessId } from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import { cellAt } from "../../../shared/view/entries.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import type { Headline } from "../../stage/headline/cluster-status.ts";
import { describeStatus, partitionText } from "../cluster/labels.ts";
import { STATUS_MESSAGES } from "../../stage/headline/status-messages.ts";
import { RAFT_MESSAGES } from "./messages.ts";
import { votesMissing } from "./tally.ts";

/**
 * The Raft view's headline. A violated invariant stays in it for the rest of the run. An election that can succeed
 * takes priority over a leader that has lost quorum.
 * @param request the progress of the console's open request
 */
export function raftTitle(language: Language, view: Mirror, head: Headline, request: string | null): string {
  const { status } = head;
  const messages = RAFT_MESSAGES[language.lang];
  if (view.violation !== null) return STATUS_MESSAGES[language.lang].violated + messages.stop;
  const open = view.candidacies.findLast(({ outcome }) => outcome === "open");
  const isElecting =
    status.is === "campaign" || status.is === "pre-campaign" || status.is === "alone" || status.is === "leaderPaused";
  if (isElecting && open !== undefined && open.term >= status.term) {
    const needs = open.pre ? messages.needsPreVotes : messages.needs;
    return needs(open.candidate, votesMissing(open), open.term);
  }
  if (status.is !== "leads") return describeStatus(language, status) + messages.stop;
  const partition = partitionText(language, head);
  if (partition !== null) return partition + messages.stop;
  if (request !== null) return request;
  if (isRepairing(view, status.leader, status.term)) return messages.repairs(status.leader, status.term);
  return describeStatus(language, status) + messages.stop;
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
