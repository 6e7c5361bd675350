/** Figure 8 of the Raft paper, panel by panel. Only the new leader's no-op is off, because the figure has none. */
import { MS } from "../../../base/units.ts";
import {
  atMs,
  breakRule,
  C2,
  C3,
  cluster,
  crash,
  heal,
  N1,
  N2,
  N3,
  N4,
  N5,
  partition,
  restart,
  STEADY,
  timeOut,
  write,
} from "../../../run/cases/case.ts";
import { stepsOf } from "../../cases.ts";
import { always, never } from "../../claims.ts";
import { all, type Fact } from "../../facts.ts";
import type { ScriptedStory } from "../../story.ts";
import { commitIndex, confirmed, copies, down, haveLogs, leads, matchIndex, votedFor } from "../facts.ts";
import { IN_PICTURE } from "./parts.ts";

const PANEL_A = haveLogs([1, 2], [1, 2], [1], [1], [1]);
const PANEL_B = haveLogs([1, 2], [1, 2], [1], [1], [1, 3]);
const PANEL_C = haveLogs([1, 2, 4], [1, 2], [1, 2], [1], [1, 3]);
const PANEL_D = haveLogs([1, 3], [1, 3], [1, 3], [1, 3], [1, 3]);
const PANEL_E = haveLogs([1, 2, 4], [1, 2, 4], [1, 2, 4], [1], [1, 3]);
const REACHES_QUORUM: Fact = { is: "reaches", who: N1, count: 3 };
const X_COMMITTED: Fact = { is: "committed", who: N1, entry: "x" };

/** A restarted server is a term behind, so it needs two elections: the votes of the first term are already taken. */
const UNTIL_PANEL_C = [
  breakRule(0, "skip-no-op", { checkQuorum: false }),
  timeOut(10, N2),
  write(40, "a", N2),
  timeOut(120, N1),
  partition(170, [N1, N2], [N3, N4, N5]),
  write(170, "x", N1),
  crash(240, N1),
  timeOut(250, N5),
  partition(300, [N1, N2, N3, N4], [N5]),
  write(300, "y", N5, C2),
  crash(350, N5),
  heal(351),
  restart(352, N1),
  timeOut(360, N1),
  timeOut(390, N1),
  partition(416, [N1, N2, N3], [N4, N5]),
  write(460, "z", N1, C3),
];

const TO_MAJORITY = [N2, N3].map((to) => ({ from: N1, to }));
const SLOW = { ...STEADY.network, latencyMin: 70 * MS, latencyMax: 70 * MS };

/** n1 keeps its quorum, so only the commit rule holds index 2 back. Index 3 is still on its way when n1 crashes. */
const INDEX_3_IS_LATE = [
  ...TO_MAJORITY.map((link) => atMs(489, { type: "link", link, quality: SLOW })),
  ...TO_MAJORITY.map((link) => atMs(491, { type: "link", link, quality: STEADY.network })),
  atMs(540, { type: "cut", links: TO_MAJORITY }),
];

const N5_RETURNS = [crash(540, N1), heal(541), restart(542, N5), timeOut(545, N5), timeOut(575, N5)];

export const FIGURE_8_PAPER: ScriptedStory = {
  id: "figure-8-paper",
  spec: cluster(2, { members: 5, clients: 3, ...STEADY }),
  startsAt: 0,
  isDetailed: true,
  steps: stepsOf([...UNTIL_PANEL_C, ...INDEX_3_IS_LATE, ...N5_RETURNS, restart(645, N1)]),
  endsAt: 0.78,
  branches: { safe: stepsOf([...UNTIL_PANEL_C, ...N5_RETURNS]) },
  ...IN_PICTURE,
  script: {
    category: "raft",
    title: ["Figure 8: a majority\nis not enough.", "图 8：存于多数派\n还不够。"],
    titleClaims: [PANEL_C, PANEL_D],
    topic: ["Figure 8 of the Raft paper, with five servers", "Raft 论文图 8（五台服务器）"],
    poster: 0.5,
    speed: 0.02,
    staging: {
      isPaper: true,
      labels: { n1: "S1", n2: "S2", n3: "S3", n4: "S4", n5: "S5" },
      indexes: ["commit", "match"],
    },
    scenes: [
      {
        when: 0.17,
        title: ["(a) n1 replicates “x” to n2 only.", "(a) n1 只把“x”复制给了 n2。"],
        text: [
          "Each box shows its entry’s term. As in the figure, a new leader’s no-op is switched off. Every safety rule is on.",
          "方框里是条目的任期。与原图一致，这里关掉了新领导者的空条目；所有安全规则都开着。",
        ],
        claims: [all(PANEL_A, { is: "leads", who: N1, term: 2 }), never(copies("x", 3))],
        still: 0.235,
        show: "stack",
      },
      {
        when: down(N1),
        title: ["(b) n1 crashes. n5 wins term 3.", "(b) n1 宕机，n5 成为任期 3 的领导者。"],
        text: [
          "n3 and n4 vote for it. It accepts a different entry at index 2, which reaches no other server.",
          "n3 和 n4 投票给它。它在索引 2 写下另一个条目，但没有复制给任何服务器。",
        ],
        claims: [all(PANEL_B, { is: "leads", who: N5, term: 3 }, votedFor(N5, N3, N4)), never(copies("y", 2))],
        still: 0.345,
        show: "stack",
        pace: [{ to: 0.345, seconds: 7 }],
      },
      {
        when: down(N5),
        title: ["(c) n5 crashes. n1 wins term 4.", "(c) n5 宕机，n1 成为任期 4 的领导者。"],
        text: [
          "n1, n2 and n3 have “x” at index 2. That is a quorum, but “x” is from an older term, so commitIndex stays at 1. “z” is delayed.",
          "n1、n2 和 n3 的索引 2 都是“x”，已是多数派。但“x”属于旧任期，所以 commitIndex 仍是 1。“z”还在路上。",
        ],
        claims: [
          all(PANEL_C, { is: "leads", who: N1, term: 4 }, matchIndex(N3, 2), commitIndex(N1, 1), REACHES_QUORUM),
          never(X_COMMITTED),
        ],
        still: 0.51,
        show: "stack",
        pace: [{ to: 0.51, seconds: 10 }],
      },
      {
        when: all(down(N1), PANEL_C),
        title: ["n1 crashes again, and n5 can win.", "n1 再次宕机，n5 可以当选。"],
        text: [
          "Its log ends in term 3, which is newer than the logs of n2, n3 and n4. All three vote for it.",
          "它的日志止于任期 3，比 n2、n3 和 n4 的都新。这三台都投票给它。",
        ],
        claims: [all(PANEL_C, leads(N5), votedFor(N5, N2, N3, N4))],
        show: "stack",
      },
      {
        when: { is: "sent", kind: "append-refused", from: N2, to: N5 },
        title: ["(d) n5 overwrites index 2 everywhere.", "(d) n5 覆盖了所有服务器的索引 2。"],
        text: [
          "A majority had “x”, and it is gone. No client got an OK for it, because n1 did not commit it by counting replicas.",
          "多数派曾存下的“x”不见了。n1 没有靠数副本提交它，所以客户端从未收到成功的回复。",
        ],
        claims: [all(PANEL_D, leads(N5)), never(confirmed("x"))],
        still: PANEL_D,
        show: "stack",
        pace: [{ to: copies("y", 4), seconds: 5 }],
        until: 0.72,
      },
      {
        chapter: {
          label: ["The other ending: (e)", "另一种结局：(e)"],
          topic: ["§5.4.2 of the Raft paper", "Raft 论文 §5.4.2"],
          heading: ["An entry of the current term\nmakes it safe.", "有了本任期的条目，\n它才安全。"],
          headingClaims: [X_COMMITTED],
        },
        branch: "safe",
        when: PANEL_C,
        title: ["(e) n1 replicates index 3 before it crashes.", "(e) n1 在宕机之前复制了索引 3。"],
        text: [
          "That entry is from its own term, and three of five have it. It commits, and index 2 commits with it.",
          "这个条目属于它自己的任期，五台中有三台存下。它被提交，索引 2 也随之提交。",
        ],
        claims: [all(PANEL_E, commitIndex(N1, 3)), never(commitIndex(N1, 2))],
        still: 0.535,
        show: "stack",
      },
      {
        when: down(N1),
        title: ["Now n5 cannot win.", "这一次，n5 无法当选。"],
        text: [
          "n2 and n3 refuse their votes, because their logs end in term 4. Every possible leader has both entries.",
          "n2 和 n3 的日志止于任期 4，所以拒绝投票。任何可能当选的服务器都存有这两个条目。",
        ],
        claims: [
          all(
            { is: "refuses-vote", who: N2, rule: "log-up-to-date" },
            { is: "refuses-vote", who: N3, rule: "log-up-to-date" },
            { is: "votes", who: N5, count: 2 },
          ),
          always(PANEL_E),
          never(leads(N5)),
        ],
        show: "stack",
        until: 0.62,
      },
    ],
    cases: { "figure-8": ["With the commit rule switched off", "关掉提交规则之后"] },
  },
};
