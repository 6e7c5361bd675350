/** Raft's pseudo-code, condensed from Figure 2 of the paper, and the line that each member ran last. */
import { type BrokenRule, isDown, type ProcessId, type SimulationView } from "../../../../engine/index.ts";
import type { Localized } from "../../../../engine/replay.ts";

export interface PseudoCodeLine {
  readonly code: Localized;
  readonly rule?: BrokenRule;
  /** The notes that show that a member ran this line: a note's name, optionally with its reason. */
  readonly notes?: readonly string[];
}

const FOLLOW: PseudoCodeLine = { code: ["follow it; restart my timer", "跟随它；重置计时器"], notes: ["leader-known"] };
const APPEND: PseudoCodeLine = { code: ["append the new ones", "追加新条目"] };
const APPLY: PseudoCodeLine = { code: ["apply what is committed", "应用已提交的条目"] };

export const LISTING: readonly { readonly when: Localized; readonly lines: readonly PseudoCodeLine[] }[] = [
  {
    when: ["My timer runs out", "计时器到期"],
    lines: [
      {
        code: ["if preVote: ask first who would vote", "if preVote: 先问谁愿意投票"],
        notes: ["pre-election-started", "became-pre-candidate"],
      },
      { code: ["term += 1; vote for myself", "任期 += 1；投自己一票"] },
      { code: ["timeout = a random one", "超时 = 随机值"], rule: "same-election-timeouts" },
      { code: ["ask all for their votes", "向所有成员拉票"], notes: ["election-started", "became-candidate"] },
      { code: ["if a majority agrees: lead", "if 多数派同意: 成为领导者"], notes: ["became-leader"] },
    ],
  },
  {
    when: ["A candidate asks for my vote", "候选者来拉票"],
    lines: [
      { code: ["if I voted for another: refuse", "if 已投给别人: 拒绝"], notes: ["vote-refused one-vote-a-term"] },
      {
        code: ["if its log is behind mine: refuse", "if 它的日志比我的旧: 拒绝"],
        rule: "vote-without-log-check",
        notes: ["vote-refused log-up-to-date"],
      },
      { code: ["vote for it", "投票给它"], notes: ["voted", "pre-voted"] },
    ],
  },
  {
    when: ["I lead, and have a new entry", "领导者有了新条目"],
    lines: [
      { code: ["append it; send it to all", "追加；发给所有成员"], notes: ["appended"] },
      { code: ["count only the voters' copies", "只统计投票成员的副本"], rule: "count-learners" },
      { code: ["wait until a majority has it", "等到多数派写入"], rule: "commit-without-majority" },
      { code: ["if it is of an older term: wait", "if 条目属于旧任期: 继续等"], rule: "commit-old-term-by-counting" },
      { code: ["commit it and all before; apply", "提交它和之前的条目；应用"], notes: ["committed"] },
    ],
  },
  {
    when: ["The leader sends entries", "收到领导者的条目"],
    lines: [
      FOLLOW,
      {
        code: ["if the entry before differs: refuse", "if 前一个条目不一致: 拒绝"],
        rule: "append-without-matching",
        notes: ["append-refused"],
      },
      {
        code: ["delete my entries that conflict", "删除冲突的条目"],
        rule: "keep-conflicting-entries",
        notes: ["truncated"],
      },
      APPEND,
      APPLY,
    ],
  },
  {
    when: ["With every message", "处理每条消息"],
    lines: [
      {
        code: ["if its term is higher: step down", "if 对方任期更高: 退为跟随者"],
        rule: "ignore-higher-term",
        notes: ["higher-term", "stepped-down higher-term"],
      },
      { code: ["fsync before I answer", "先 fsync，再答复"], rule: "answer-before-fsync", notes: ["disk-waits"] },
    ],
  },
  {
    when: ["A client reads", "客户端读取"],
    lines: [
      { code: ["ask a majority: do I still lead?", "向多数派确认自己仍是领导者"], rule: "read-without-quorum" },
      { code: ["answer with what is committed", "用已提交的数据答复"], notes: ["read-answered"] },
    ],
  },
  {
    when: ["Several voters change", "一次变更多个投票成员"],
    lines: [
      {
        code: ["first need both majorities", "先要求新旧两个多数派都同意"],
        rule: "change-majority-at-once",
        notes: ["conf-joint"],
      },
      { code: ["count by the new voters", "按新的投票成员计票"], notes: ["conf-switched"] },
    ],
  },
  {
    when: ["I restart", "重启"],
    lines: [
      { code: ["read term and log from disk", "从磁盘读出任期和日志"], notes: ["restarted"] },
      { code: ["read my vote from disk", "从磁盘读出投过的票"], rule: "forget-vote" },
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
