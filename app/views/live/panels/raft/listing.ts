/** Raft's pseudo-code, condensed from Figure 2 of the paper, and the line that each member ran last. */
import { type BrokenRule, isDown, type ProcessId, type SimulationView } from "../../../../../engine/index.ts";
import type { Localized } from "../../../../../engine/api/replay.ts";

export interface PseudoCodeLine {
  readonly code: string;
  readonly rule?: BrokenRule;
  /** The notes that show that a member ran this line: a note's name, optionally with its reason. */
  readonly notes?: readonly string[];
}

const APPEND: PseudoCodeLine = { code: "log.append(new_entries)" };
const APPLY: PseudoCodeLine = { code: "apply(log[:commit_index])" };

export const LISTING: readonly { readonly when: Localized; readonly lines: readonly PseudoCodeLine[] }[] = [
  {
    when: ["On election timeout", "选举超时"],
    lines: [
      { code: "if pre_vote: win_pre_vote()", notes: ["pre-election-started", "became-pre-candidate"] },
      { code: "term += 1; voted_for = self" },
      { code: "timeout = random()", rule: "same-election-timeouts" },
      { code: "broadcast(RequestVote)", notes: ["election-started", "became-candidate"] },
      { code: "if quorum(votes): lead()", notes: ["became-leader"] },
      { code: "if leader: log.append(no_op)", rule: "skip-no-op" },
    ],
  },
  {
    when: ["On RequestVote", "收到 RequestVote"],
    lines: [
      { code: "if voted_for_other: reject()", notes: ["vote-refused one-vote-a-term"] },
      {
        code: "if log_is_behind: reject()",
        rule: "vote-without-log-check",
        notes: ["vote-refused log-up-to-date"],
      },
      { code: "voted_for = msg.sender", notes: ["voted", "pre-voted"] },
    ],
  },
  {
    when: ["On a proposal (leader)", "收到提案（领导者）"],
    lines: [
      { code: "log.append(entry); replicate()", notes: ["appended"] },
      { code: "ignore(learner_acks)", rule: "count-learners" },
      { code: "wait until quorum(acks)", rule: "commit-without-majority" },
      { code: "if entry.term < term: return", rule: "commit-old-term-by-counting" },
      { code: "commit(entry.index); apply()", notes: ["committed"] },
    ],
  },
  {
    when: ["On AppendEntries", "收到 AppendEntries"],
    lines: [
      { code: "follow(sender); reset_timer()", notes: ["leader-known"] },
      { code: "if prev_mismatch: reject()", rule: "append-without-matching", notes: ["append-refused"] },
      { code: "log.truncate(first_conflict)", rule: "keep-conflicting-entries", notes: ["truncated"] },
      APPEND,
      APPLY,
    ],
  },
  {
    when: ["On every message", "处理每条消息"],
    lines: [
      {
        code: "if msg.term > term: step_down()",
        rule: "ignore-higher-term",
        notes: ["higher-term", "stepped-down higher-term"],
      },
      { code: "fsync_before_reply()", rule: "answer-before-fsync", notes: ["disk-waits"] },
    ],
  },
  {
    when: ["On a read (leader)", "收到读请求（领导者）"],
    lines: [
      { code: "wait until committed(own_term)", rule: "read-before-first-commit" },
      { code: "wait until quorum(heartbeats)", rule: "read-without-quorum" },
      { code: "reply(committed_state)", notes: ["read-answered"] },
    ],
  },
  {
    when: ["On a change of several voters", "一次变更多个投票成员"],
    lines: [
      { code: "config = joint(old, new)", rule: "change-majority-at-once", notes: ["conf-joint"] },
      { code: "config = new", notes: ["conf-switched"] },
    ],
  },
  {
    when: ["On restart", "重启"],
    lines: [
      { code: "term, log = disk.read()", notes: ["restarted"] },
      { code: "voted_for = disk.read()", rule: "forget-vote" },
    ],
  },
];

const LINE_OF = new Map(
  LISTING.flatMap(({ lines }) => lines.flatMap((line) => (line.notes ?? []).map((notes) => [notes, line]))),
);

export function lastLines({
  notes,
  members,
  logs,
}: Pick<SimulationView, "notes" | "members" | "logs">): Map<ProcessId, PseudoCodeLine> {
  const lines = new Map<ProcessId, PseudoCodeLine>();
  for (const { process, what, figures } of notes) {
    const line = LINE_OF.get(`${what} ${figures["rule"]}`) ?? LINE_OF.get(what);
    if (process !== null && line !== undefined) lines.set(process, line);
  }
  for (const { id, liveness, role, leader, term, applied, lastIndex } of members.values()) {
    if (isDown(liveness)) lines.delete(id);
    // Followers emit no notes for routine appends, so the line is inferred from their logs.
    else if (role !== "leader" && leader !== null && logs.get(id)?.cells.at(-1)?.term === term)
      lines.set(id, applied < lastIndex ? APPEND : APPLY);
  }
  return lines;
}
