/**
 * Durability invariants: messages must wait for their fsync, and durable data must survive a crash. Each function
 * checks one event and then updates the model.
 */
import { removeFirst } from "../base/lists.ts";
import type { EntryId, Message, Term } from "../raft/types.ts";
import type { ReplicaEvent } from "../replica/events.ts";
import type { ClusterModel } from "./cluster.ts";
import { onVote } from "./elections.ts";
import { bareLink, type ChainLink, idText, sameLink } from "./hash-chain.ts";
import type { CheckedLog, MemberModel, PendingWrite } from "./member.ts";
import { violated, type ViolatedInvariant } from "./violation.ts";

type EventOf<Type extends ReplicaEvent["type"]> = Extract<ReplicaEvent, { type: Type }>;

export function onPersist({ log, writing }: MemberModel, event: EventOf<"persist-begun">): void {
  const { hardState, entries, snapshot } = event;
  const base = snapshot === null ? null : (log.at(snapshot.index) ?? bareLink(snapshot));
  writing.push({ token: null, hardState, links: linksOf(log, entries), snapshot: base, compact: 0 });
}

const NO_LINKS: readonly ChainLink[] = [];

function linksOf(log: CheckedLog, entries: EventOf<"persist-begun">["entries"]): readonly ChainLink[] {
  if (entries === null) return NO_LINKS;
  const linkAt = (index: number): ChainLink => log.at(index) ?? bareLink({ term: 0, index });
  const links = [linkAt(entries.first.index)];
  for (let index = entries.first.index + 1; index <= entries.last.index; index += 1) links.push(linkAt(index));
  return links;
}

/** The member took a snapshot. The sync that makes it durable has just begun. */
export function onSnapshotTaken(member: MemberModel, { last }: EventOf<"snapshot-taken">): void {
  const token = member.writing.at(-1)?.token ?? null;
  member.writing.push({ token, hardState: null, links: NO_LINKS, snapshot: null, compact: last.index });
}

export function onSyncBegan(member: MemberModel, token: number): void {
  for (const write of member.writing) write.token ??= token;
}

export function onSynced(member: MemberModel, token: number): void {
  let count = 0;
  for (const write of member.writing) {
    if (write.token === null || write.token > token) break;
    count += 1;
    makeDurable(member, write);
  }
  removeFirst(member.writing, count);
}

function makeDurable(member: MemberModel, { hardState, links, snapshot, compact }: PendingWrite): void {
  const { disk } = member;
  if (hardState !== null) {
    member.diskTerm = hardState.term;
    member.diskVote = hardState.vote;
  }
  if (snapshot !== null) disk.restart(snapshot);
  const first = links[0];
  if (first !== undefined && first.index > disk.base.index) {
    disk.cut(first.index);
    for (const link of links) disk.push(link);
  }
  if (compact > 0) disk.compact(compact);
}

/** Checks that a vote or acknowledgement is sent only after the state that it reports is durable. */
export function onSent(cluster: ClusterModel, member: MemberModel, message: Message): ViolatedInvariant | null {
  if (message.type === "AppendEntriesReply")
    return message.rejected ? null : checkAckDurable(member, message.term, message.index);
  if (isFromCandidateOrLeader(message)) return checkTermDurable(member, message.term);
  if (message.type !== "RequestVoteReply" || !message.granted || message.pre) return null;
  const { term, to } = message;
  if (member.term === term && (member.role === "candidate" || member.role === "leader"))
    return violated("one-vote-a-term", { term, before: member.node, candidate: to });
  return onVote(cluster, member.id, term, to) ?? checkVoteDurable(member, term, to);
}

/** Whether only a candidate or leader sends this message. */
function isFromCandidateOrLeader(message: Message): boolean {
  switch (message.type) {
    case "RequestVote":
      return !message.pre;
    case "AppendEntries":
    case "Heartbeat":
    case "InstallSnapshot":
      return true;
    default:
      return false;
  }
}

/** The term must be durable, or the member could campaign in it again after a crash and be elected twice. */
function checkTermDurable({ diskTerm }: MemberModel, term: Term): ViolatedInvariant | null {
  return diskTerm >= term ? null : violated("promise-before-fsync", { promise: "term", term, diskTerm });
}

/** A candidate's own vote also counts only once it is durable. */
export function onOwnVote(cluster: ClusterModel, member: MemberModel, term: Term): ViolatedInvariant | null {
  return onVote(cluster, member.id, term, member.node) ?? checkVoteDurable(member, term, member.node);
}

/** The vote must be durable, or the member could vote again in this term after a crash. */
function checkVoteDurable(
  { diskTerm, diskVote }: MemberModel,
  term: Term,
  candidate: string,
): ViolatedInvariant | null {
  return diskTerm > term || (diskTerm === term && diskVote === candidate)
    ? null
    : violated("promise-before-fsync", { promise: "vote", term, candidate, diskTerm, diskVote });
}

/**
 * The term and entry must be durable, or after a crash the member could lack the entry or follow an older leader. An
 * entry that a later leader replaced before it was written is fine, since the replacement is durable.
 */
export function checkAckDurable({ diskTerm, disk }: MemberModel, term: Term, index: number): ViolatedInvariant | null {
  return diskTerm >= term && (disk.last.index >= index || disk.last.term > term)
    ? null
    : violated("promise-before-fsync", { promise: "entries", term, index, diskTerm, diskLast: disk.last.index });
}

/** Checks that recovery found all durable data. It may also find some of the unsynced writes. */
export function onRecoveredDisk(
  member: MemberModel,
  event: EventOf<"recovered">,
  log: CheckedLog,
): ViolatedInvariant | null {
  const problem = member.damaged ? null : checkDurableKept(member, event, log);
  member.diskTerm = event.term;
  member.diskVote = event.vote;
  member.writing.length = 0;
  member.disk.restart(log.base);
  for (let index = log.base.index + 1; index <= log.last.index; index += 1)
    member.disk.push(log.at(index) ?? bareLink({ term: 0, index }));
  return problem;
}

function checkDurableKept(
  { diskTerm, diskVote, disk, writing }: MemberModel,
  event: EventOf<"recovered">,
  log: CheckedLog,
): ViolatedInvariant | null {
  const { term, vote } = event;
  if (term < diskTerm || (term === diskTerm && diskVote !== null && vote !== diskVote))
    return violated("durable-is-kept", { term, vote, diskTerm, diskVote });
  // Unsynced writes may have replaced some entries, or the whole log.
  let sureTo = disk.last.index;
  for (const { links, snapshot } of writing) {
    const first = snapshot?.index ?? links[0]?.index;
    if (first !== undefined) sureTo = Math.min(sureTo, first - 1);
  }
  if (sureTo <= log.base.index) return log.base.index >= disk.base.index ? null : durableLossViolation(disk.base, log);
  const durable = disk.at(sureTo);
  const found = log.at(sureTo);
  if (durable === undefined || (found !== undefined && sameLink(found, durable))) return null;
  return durableLossViolation(durable, log);
}

function durableLossViolation(durable: EntryId, log: CheckedLog): ViolatedInvariant {
  return violated("durable-is-kept", { durable: idText(durable), base: idText(log.base), last: idText(log.last) });
}
