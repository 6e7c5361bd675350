/** Figure 8 of the Raft paper: a leader commits by counting replicas only for entries of its own term (§5.4.2). */
import { N1, N2, N3 } from "../../../run/cases/case.ts";
import { caseNamed } from "../../cases.ts";
import { always, never } from "../../claims.ts";
import { all, any } from "../../facts.ts";
import type { ScriptedStory } from "../../story.ts";
import { copies, down, leads, runs } from "../facts.ts";
import { IN_PICTURE } from "./parts.ts";

export const FIGURE_8: ScriptedStory = {
  ...caseNamed("figure-8"),
  ...IN_PICTURE,
  script: {
    category: "raft",
    title: ["A majority had it.\nIt was not safe.", "多数派已经存下，\n却并不安全。"],
    titleClaims: [all({ is: "applied", who: N3, entry: "x" }, { is: "applied", who: N2, entry: "y" })],
    topic: ["Commit rule (Figure 8 of the Raft paper)", "提交规则（Raft 论文图 8）"],
    poster: 1.218342,
    speed: 0.05,
    scenes: [
      {
        when: 0.26,
        title: ["One rule of Raft is off. A write, x, reaches only n1.", "关掉 Raft 的一条规则。写入 x 只到达了 n1。"],
        text: [
          "It leads term 1, but it is isolated. Then it crashes. New leaders’ no-ops are off too.",
          "它是任期 1 的领导者，但已被隔离，随后宕机。新领导者的空条目也一并关掉了。",
        ],
        claims: [
          { is: "leads", who: N1, term: 1 },
          { is: "leaderless" },
          {
            is: "all",
            facts: [
              { is: "down", who: N1 },
              { is: "copies", entry: "x", index: 2, count: 1 },
            ],
          },
          never(copies("x", 2)),
        ],
        show: "stack",
      },
      {
        when: { is: "leads", who: N2, term: 2 },
        title: ["Another, y, reaches only n2.", "另一个写入 y 只到达了 n2。"],
        text: [
          "It leads term 2 and appends y at the index where n1 has x. It crashes too.",
          "它是任期 2 的领导者，把 y 写在 n1 存放 x 的位置上，随后也宕机了。",
        ],
        claims: [
          {
            is: "all",
            facts: [
              { is: "down", who: N2 },
              { is: "copies", entry: "y", index: 2, term: 2, count: 1 },
            ],
          },
          never(copies("y", 2)),
        ],
        show: "stack",
        hurriesOn: true,
        pace: [{ to: { is: "down", who: N2 }, seconds: 5 }],
      },
      {
        when: { is: "leads", who: N1 },
        title: ["n1 is back, and replicates x to n3.", "n1 回来了，把 x 复制给 n3。"],
        text: [
          "Two of three have it, so n1 marks it committed, meaning permanent. The missing rule forbids that for an older term’s entry.",
          "三台中有两台存下，n1 就宣布 x 已提交。被关掉的那条规则，正是禁止这样提交旧任期的条目。",
        ],
        claims: [
          { is: "copies", entry: "x", term: 1, count: 2 },
          { is: "committed", who: N1, entry: "x" },
          always(runs(N1)),
          never(copies("x", 3)),
        ],
        show: "stack",
        pace: [{ to: { is: "committed", who: N1, entry: "x" }, seconds: 8 }],
      },
      {
        when: { is: "down", who: N1 },
        title: ["n1 crashes. n2 is back, and wins.", "n1 宕机，n2 回来并当选。"],
        text: [
          "n3 votes for it: n2’s last entry, y, is from a newer term than x.",
          "n3 投了它一票：n2 的最后一个条目 y，任期比 x 的大。",
        ],
        claims: [{ is: "leads", who: N2, term: 5 }, { is: "copies", entry: "y", term: 2, count: 1 }, always(down(N1))],
        show: "stack",
        pace: [{ from: { is: "asks", who: N2, term: 5 }, to: { is: "leads", who: N2 }, seconds: 8 }],
      },
      {
        when: { is: "applied", who: N2, entry: "y" },
        title: ["Two values committed at one index.", "同一索引提交了两个值。"],
        text: [
          "n3 never replaces a committed entry, so it keeps x and acknowledges that index. n2 counts that as a second copy of y, and applies y.",
          "n3 从不覆盖已提交的条目，所以它保留 x，并确认了这个索引。n2 把这算作 y 的第二份副本，于是应用了 y。",
        ],
        claims: [
          {
            is: "all",
            facts: [
              { is: "applied", who: N3, entry: "x" },
              { is: "applied", who: N2, entry: "y" },
              { is: "leads", who: N2 },
            ],
          },
          never({ is: "applied", who: N2, entry: "x" }),
        ],
        show: "stack",
        until: 1.4,
      },
      {
        chapter: {
          label: ["Replay with the rule on", "打开规则，再来一次"],
          topic: ["§5.4.2 of the Raft paper", "Raft 论文 §5.4.2"],
          heading: ["Count replicas only for\nthe current term.", "只对本任期的条目\n数副本。"],
          headingClaims: [],
        },
        branch: "kept",
        when: { is: "leads", who: N1, term: 4 },
        title: ["n1 adds an entry of its own term.", "n1 先追加一个本任期的条目。"],
        text: [
          "It is a no-op. Only when two of three have that entry is x, before it, committed too.",
          "这是个空条目。等三台中有两台存下它，排在前面的 x 才随之提交。",
        ],
        claims: [
          { is: "copies", entry: "", term: 4, count: 2 },
          { is: "committed", who: N1, entry: "x" },
          never(all({ is: "committed", who: N1, entry: "x" }, { is: "copies", entry: "", term: 4, count: 1 })),
        ],
        show: "stack",
        pace: [{ to: { is: "committed", who: N1, entry: "x" }, seconds: 8 }],
      },
      {
        when: { is: "down", who: N1 },
        title: ["This time n2 cannot win.", "这一次，n2 无法当选。"],
        text: [
          "n3’s log ends in term 4, n2’s in term 2. So n3 refuses its vote, and x stays.",
          "n3 的日志止于任期 4，n2 的止于任期 2。于是 n3 拒绝投票，x 保住了。",
        ],
        claims: [
          { is: "refuses-vote", who: N3, rule: "log-up-to-date" },
          { is: "copies", entry: "y", term: 2, count: 1 },
          { is: "applied", who: N3, entry: "x" },
          never(leads(N2)),
          always(any(copies("x", 2), copies("x", 3))),
        ],
        show: "stack",
        still: 1.156, // the refusal is on its way
        pace: [{ from: { is: "asks", who: N2, term: 5 }, to: 1.175, seconds: 8 }],
        until: 1.25,
      },
    ],
    cases: { "figure-8-paper": ["The figure as printed, with five servers", "论文原图（五台服务器）"] },
  },
};
