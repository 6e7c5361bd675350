/** Election invariants: terms, votes and roles. Each function checks one event and then updates the model. */
import type { RaftEvent } from "../raft/events.ts";
import type { NodeId, Term } from "../raft/types.ts";
import type { ProcessId } from "../bus/command.ts";
import { type ClusterModel, hasQuorum } from "./cluster.ts";
import { idText, sameLink } from "./hash-chain.ts";
import type { MemberModel } from "./member.ts";
import { violated, type ViolatedInvariant } from "./violation.ts";

type EventOf<Type extends RaftEvent["type"]> = Extract<RaftEvent, { type: Type }>;

export function onRole(
  cluster: ClusterModel,
  member: MemberModel,
  incarnation: number,
  { role, term }: EventOf<"role-changed">,
): ViolatedInvariant | null {
  if (term < member.term) return violated("term-goes-back", { before: member.term, term });
  if (role === "pre-candidate" && term !== member.term)
    return violated("pre-vote-is-free", { before: member.term, term });
  if (role !== "follower" && !member.isVoter())
    return violated("only-voters-stand", { role, voters: votersOf(member) });
  member.role = role;
  member.term = term;
  if (role !== "leader") return null;
  member.reads.clear();
  return onLeader(cluster, member, incarnation);
}

/** A pre-vote names a future term and must not make any member adopt it. */
export function onHigherTerm({ message, term }: EventOf<"higher-term-seen">): ViolatedInvariant | null {
  const asks = message.type === "RequestVote" && message.pre;
  const grants = message.type === "RequestVoteReply" && message.pre && message.granted;
  return asks || grants
    ? violated("pre-vote-is-free", { message: message.type, from: message.from, theirs: message.term, ours: term })
    : null;
}

/**
 * Records a vote that was sent, or a candidate's own vote once counted. A candidate that crashes before its vote is
 * durable has not voted, and may vote for another member after restarting.
 */
export function onVote(
  cluster: ClusterModel,
  voter: ProcessId,
  term: Term,
  candidate: NodeId,
): ViolatedInvariant | null {
  let votes = cluster.votes.get(term);
  if (votes === undefined) {
    cluster.noteTerm(term);
    votes = new Map();
    cluster.votes.set(term, votes);
  }
  const before = votes.get(voter);
  if (before !== undefined && before !== candidate) return violated("one-vote-a-term", { term, before, candidate });
  votes.set(voter, candidate);
  return null;
}

function onLeader(cluster: ClusterModel, member: MemberModel, incarnation: number): ViolatedInvariant | null {
  const { term, id, node, conf } = member;
  const other = cluster.leaders.get(term);
  if (other !== undefined) return violated("election-safety", { term, leaders: [other.id, id] });
  cluster.leaders.set(term, { id, incarnation });
  const votes = cluster.votes.get(term);
  if (conf !== null && !hasQuorum(conf, (voter) => votes?.get(voter as string as ProcessId) === node)) {
    const granted = [...(votes ?? [])].filter(([, candidate]) => candidate === node).map(([voter]) => voter);
    return violated("quorum-overlap", { term, granted, voters: conf.voters, votersOutgoing: conf.votersOutgoing });
  }
  return checkLeaderCompleteness(cluster, member) ?? checkNoStaleQuorum(cluster, member);
}

/** Leader Completeness: a new leader must have every entry committed in earlier terms. */
function checkLeaderCompleteness(cluster: ClusterModel, { log, term }: MemberModel): ViolatedInvariant | null {
  let index = 0;
  for (const [older, commit] of cluster.commits) if (older < term && commit > index) index = commit;
  if (index <= log.base.index) return null;
  const committed = cluster.committedAt(index);
  const held = log.at(index);
  if (committed === undefined || (held !== undefined && sameLink(held, committed))) return null;
  return violated("leader-completeness", {
    term,
    committed: idText(committed),
    held: held === undefined ? null : idText(held),
    last: idText(log.last),
  });
}

/** Checks that the members still in older terms do not form a quorum for an old leader. */
function checkNoStaleQuorum(cluster: ClusterModel, { term, id }: MemberModel): ViolatedInvariant | null {
  for (const old of cluster.members.values()) {
    const { conf } = old;
    if (old.role !== "leader" || old.term >= term || conf === null) continue;
    if (!hasQuorum(conf, (voter) => (cluster.members.get(voter as string as ProcessId)?.term ?? 0) <= old.term))
      continue;
    return violated("one-leader-commits", { older: old.id, olderTerm: old.term, newer: id, newerTerm: term });
  }
  return null;
}

/** A leader may send TimeoutNow only to a member that has its whole log. */
export function onTimeoutNow(
  cluster: ClusterModel,
  { log }: MemberModel,
  { to }: EventOf<"timeout-now-sent">,
): ViolatedInvariant | null {
  const target = cluster.members.get(to as string as ProcessId);
  const held = target?.disk.at(log.last.index);
  if (target === undefined || target.damaged || target.disk.base.index > log.last.index) return null;
  if (held !== undefined && sameLink(held, log.last)) return null;
  return violated("transfer-to-complete", { to, last: idText(log.last), held: idText(target.disk.last) });
}

function votersOf({ conf }: MemberModel): readonly string[] {
  return conf === null ? [] : [...conf.voters, ...conf.votersOutgoing];
}
