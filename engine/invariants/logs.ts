/** Log and commit invariants. Each function checks one event and then updates the model. */
import type { RaftEvent } from "../raft/events.ts";
import type { EntryId, LogIndex } from "../raft/types.ts";
import type { EntryShown } from "../replica/events.ts";
import type { ProcessId } from "../bus/command.ts";
import { type ClusterModel, hasQuorum } from "./cluster.ts";
import { bareLink, type ChainLink, idText, linkAfter, sameLink } from "./hash-chain.ts";
import type { CheckedLog, MemberModel } from "./member.ts";
import { violated, type ViolatedInvariant } from "./violation.ts";

type EventOf<Type extends RaftEvent["type"]> = Extract<RaftEvent, { type: Type }>;

export function onTruncated(member: MemberModel, from: LogIndex): ViolatedInvariant | null {
  if (member.role === "leader")
    return violated("leader-append-only", { term: member.term, from, last: idText(member.log.last) });
  cutLog(member, from);
  return null;
}

function cutLog(member: MemberModel, from: LogIndex): void {
  const { log } = member;
  log.cut(from);
  if (member.lastConfChange < from) return;
  let index = from - 1;
  while (index > log.base.index && log.at(index)?.type === "normal") index -= 1;
  member.lastConfChange = index > log.base.index ? index : 0;
}

export function onEntries(
  cluster: ClusterModel,
  member: MemberModel,
  entries: readonly EntryShown[],
): ViolatedInvariant | null {
  const first = entries[0];
  if (first === undefined) return null;
  if (first.index <= member.log.last.index) {
    const problem = onTruncated(member, first.index);
    if (problem !== null) return problem;
  }
  for (const entry of entries) {
    const problem = appendChecked(cluster, member.log, entry);
    if (problem !== null) return problem;
    if (entry.type === "normal") continue;
    const { lastConfChange, applied, role } = member;
    if (role === "leader" && lastConfChange > applied)
      return violated("one-change-at-a-time", { change: entry.index, before: lastConfChange, applied });
    member.lastConfChange = entry.index;
  }
  return null;
}

/** Log Matching: all logs with an entry of this term and index must have the same prefix. */
function appendChecked(cluster: ClusterModel, log: CheckedLog, entry: EntryShown): ViolatedInvariant | null {
  const before = log.last;
  if (entry.index !== before.index + 1 || entry.term < before.term)
    return violated("log-matching", { entry: idText(entry), before: idText(before) });
  const link = linkAfter(before, entry);
  const made = cluster.createdAt(entry.term, entry.index);
  if (made !== undefined && !sameLink(made, link)) return violated("log-matching", { entry: idText(entry) });
  if (made === undefined && link.hash !== null) cluster.noteCreated(link);
  log.push(made ?? link);
  return null;
}

/** Checks the log that a member recovered from its disk. */
export function onRecoveredLog(
  cluster: ClusterModel,
  member: MemberModel,
  snapshot: EntryId,
  entries: readonly EntryShown[],
): ViolatedInvariant | null {
  member.log.restart(linkOf(cluster, member, snapshot));
  member.lastConfChange = 0;
  for (const entry of entries) {
    const problem = appendChecked(cluster, member.log, entry);
    if (problem !== null) return problem;
    if (entry.type !== "normal") member.lastConfChange = entry.index;
  }
  return null;
}

/** Finds the link of a snapshot's last entry in any log that has it. */
function linkOf(cluster: ClusterModel, { disk }: MemberModel, id: EntryId): ChainLink {
  const known = [cluster.committedAt(id.index), cluster.createdAt(id.term, id.index), disk.at(id.index)];
  return known.find((link) => link?.term === id.term) ?? bareLink(id);
}

/** A snapshot replaces the log. It may cover only committed entries. */
export function onSnapshot(
  cluster: ClusterModel,
  member: MemberModel,
  { snapshot }: EventOf<"snapshot-restoring">,
): ViolatedInvariant | null {
  if (member.role === "leader")
    return violated("leader-append-only", {
      term: member.term,
      snapshot: idText(snapshot),
      last: idText(member.log.last),
    });
  if (snapshot.index <= member.commit)
    return violated("commit-goes-back", { commit: member.commit, snapshot: idText(snapshot) });
  const problem = checkCommittedByLeader(cluster, snapshot.index, bareLink(snapshot));
  if (problem !== null) return problem;
  member.log.restart(linkOf(cluster, member, snapshot));
  member.commit = snapshot.index;
  member.lastConfChange = 0;
  member.confFrom = { index: snapshot.index, applied: false };
  return null;
}

export function onCommit(
  cluster: ClusterModel,
  member: MemberModel,
  { from, to }: EventOf<"commit-advanced">,
): ViolatedInvariant | null {
  if (from !== member.commit || to <= from) return violated("commit-goes-back", { commit: member.commit, from, to });
  const link = member.log.at(to);
  if (link === undefined) return violated("commit-goes-back", { to, last: idText(member.log.last) });
  member.commit = to;
  return member.role === "leader" ? onLeaderCommit(cluster, member, link) : checkCommittedByLeader(cluster, to, link);
}

/** A follower may commit only entries that a leader committed. */
function checkCommittedByLeader(cluster: ClusterModel, index: LogIndex, link: ChainLink): ViolatedInvariant | null {
  if (index > cluster.commit)
    return violated("state-machine-safety", { index, entry: idText(link), committed: cluster.commit });
  const committed = cluster.committedAt(index);
  if (committed === undefined || sameLink(committed, link)) return null;
  return violated("state-machine-safety", { index, entry: idText(link), committed: idText(committed) });
}

export function onRecoveredCommit(
  cluster: ClusterModel,
  member: MemberModel,
  commit: LogIndex,
  snapshot: LogIndex,
): ViolatedInvariant | null {
  member.commit = Math.max(commit, snapshot);
  member.applied = snapshot;
  member.machine = snapshot;
  const link = member.log.at(member.commit);
  return link === undefined ? null : checkCommittedByLeader(cluster, member.commit, link);
}

function onLeaderCommit(cluster: ClusterModel, member: MemberModel, link: ChainLink): ViolatedInvariant | null {
  const { term, log, conf } = member;
  if (link.term !== term) return violated("commit-own-term", { entry: idText(link), term });
  const known = Math.min(link.index, cluster.commit);
  const held = log.at(known);
  const committed = cluster.committedAt(known);
  if (held !== undefined && committed !== undefined && !sameLink(held, committed))
    return violated("state-machine-safety", { index: known, entry: idText(held), committed: idText(committed) });
  const holds = (id: string): boolean => holdsDurably(cluster.members.get(id as ProcessId), link);
  if (conf !== null && !hasQuorum(conf, holds)) {
    const durable = [...cluster.members.keys()].filter(holds);
    const { voters, votersOutgoing } = conf;
    return violated("quorum-overlap", { entry: idText(link), durable, voters, votersOutgoing });
  }
  const count = link.index - cluster.commit;
  for (let index = cluster.commit + 1; index <= link.index; index += 1) {
    const next = log.at(index);
    if (next === undefined) return violated("leader-completeness", { term, index, base: log.base.index });
    cluster.committed.push(next);
  }
  cluster.commits.set(term, Math.max(cluster.commits.get(term) ?? 0, link.index));
  if (count > 0) cluster.noteCommits(count);
  return checkSuccessorHasEntry(cluster, term, link);
}

/**
 * Delayed acknowledgements can let a leader commit after its successor is elected. The successor must have the entry.
 */
function checkSuccessorHasEntry(cluster: ClusterModel, term: number, link: ChainLink): ViolatedInvariant | null {
  for (const later of cluster.members.values()) {
    if (later.role !== "leader" || later.term <= term || later.log.base.index >= link.index) continue;
    const held = later.log.at(link.index);
    if (held === undefined || !sameLink(held, link))
      return violated("leader-completeness", { term: later.term, leader: later.id, committed: idText(link) });
  }
  return null;
}

function holdsDurably(member: MemberModel | undefined, link: ChainLink): boolean {
  if (member === undefined) return false;
  const { disk } = member;
  if (disk.base.index >= link.index) return true;
  const held = disk.at(link.index);
  return held !== undefined && sameLink(held, link);
}
