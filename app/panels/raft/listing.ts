/** Raft as a member runs it, in short (Figure 2 of the paper), and the line that each member ran last. */
import { type BrokenRule, isDown, type ProcessId, type View } from "../../../engine/index.ts";
import type { InBoth } from "../../../engine/telling.ts";

export interface Line {
  readonly code: string;
  /** The mistake of leaving it out. */
  readonly rule?: BrokenRule;
  /** What tells that a member ran it: a note's name, alone or with its reason. */
  readonly told?: readonly string[];
}

const FOLLOW: Line = { code: "follow it; restart my timer", told: ["leader-known"] };
const APPEND: Line = { code: "append the new ones" };
const APPLY: Line = { code: "apply what is committed" };

export const LISTING: readonly { readonly when: InBoth; readonly lines: readonly Line[] }[] = [
  {
    when: ["My timer runs out", "计时器到期"],
    lines: [
      { code: "if preVote: ask first who would vote", told: ["pre-election-started", "became-pre-candidate"] },
      { code: "term += 1; vote for myself" },
      { code: "timeout = a random one", rule: "same-election-timeouts" },
      { code: "ask all for their votes", told: ["election-started", "became-candidate"] },
      { code: "if a majority agrees: lead", told: ["became-leader"] },
    ],
  },
  {
    when: ["A candidate asks for my vote", "候选者来拉票"],
    lines: [
      { code: "if I voted for another: refuse", told: ["vote-refused one-vote-a-term"] },
      {
        code: "if its log is behind mine: refuse",
        rule: "vote-without-log-check",
        told: ["vote-refused log-up-to-date"],
      },
      { code: "vote for it", told: ["voted", "pre-voted"] },
    ],
  },
  {
    when: ["I lead, and have a new entry", "领导者有了新条目"],
    lines: [
      { code: "append it; send it to all", told: ["appended"] },
      { code: "count only the voters' copies", rule: "count-learners" },
      { code: "wait until a majority has it", rule: "commit-without-majority" },
      { code: "if it is of an older term: wait", rule: "commit-old-term-by-counting" },
      { code: "commit it and all before; apply", told: ["committed"] },
    ],
  },
  {
    when: ["The leader sends entries", "收到领导者的条目"],
    lines: [
      FOLLOW,
      { code: "if the entry before differs: refuse", rule: "append-without-matching", told: ["append-refused"] },
      { code: "delete my entries that conflict", rule: "keep-conflicting-entries", told: ["truncated"] },
      APPEND,
      APPLY,
    ],
  },
  {
    when: ["With every message", "处理每条消息"],
    lines: [
      {
        code: "if its term is higher: step down",
        rule: "ignore-higher-term",
        told: ["higher-term", "stepped-down higher-term"],
      },
      { code: "fsync before I answer", rule: "answer-before-fsync", told: ["disk-waits"] },
    ],
  },
  {
    when: ["A client reads", "客户端读取"],
    lines: [
      { code: "ask a majority: do I still lead?", rule: "read-without-quorum" },
      { code: "answer with what is committed", told: ["read-answered"] },
    ],
  },
  {
    when: ["Several voters change", "一次变更多个投票成员"],
    lines: [
      { code: "first need both majorities", rule: "change-majority-at-once", told: ["conf-joint"] },
      { code: "count by the new voters", told: ["conf-switched"] },
    ],
  },
  {
    when: ["I restart", "重启"],
    lines: [
      { code: "read term and log from disk", told: ["restarted"] },
      { code: "read my vote from disk", rule: "forget-vote" },
    ],
  },
];

const LINE_OF = new Map(
  LISTING.flatMap(({ lines }) => lines.flatMap((line) => (line.told ?? []).map((told) => [told, line]))),
);

export function lastLines({ notes, members, logs }: Pick<View, "notes" | "members" | "logs">): Map<ProcessId, Line> {
  const lines = new Map<ProcessId, Line>();
  for (const { process, what, figures } of notes) {
    const line = LINE_OF.get(`${what} ${figures["rule"]}`) ?? LINE_OF.get(what);
    if (process !== null && line !== undefined) lines.set(process, line);
  }
  for (const { id, liveness, role, leader, term, applied, lastIndex } of members.values()) {
    if (isDown(liveness)) lines.delete(id);
    // A follower's daily work has no notes: its log tells, once it has an entry of its leader's.
    else if (role !== "leader" && leader !== null && logs.get(id)?.cells.at(-1)?.term === term)
      lines.set(id, applied < lastIndex ? APPEND : APPLY);
  }
  return lines;
}
