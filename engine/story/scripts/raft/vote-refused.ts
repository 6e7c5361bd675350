/** The election restriction: a candidate needs an up-to-date log to win (§5.4.1). */
import { breakRule, cluster, crash, heal, N1, N2, N3, partition, write } from "../../../run/cases/case.ts";
import { stepsOf } from "../../cases.ts";
import { always, never } from "../../claims.ts";
import { all } from "../../facts.ts";
import type { ScriptedStory } from "../../story.ts";
import { confirmed, copies, down, isolated, LEADERLESS, leads, runs } from "../facts.ts";
import { IN_PICTURE } from "./parts.ts";

const ACTIONS = [partition(290, [N1, N2], [N3]), write(300, "x", N1), crash(410, N1), heal(411)];

export const VOTE_REFUSED: ScriptedStory = {
  id: "vote-refused",
  spec: cluster(32),
  startsAt: 0,
  steps: stepsOf(ACTIONS),
  endsAt: 0.9,
  branches: { unchecked: stepsOf([breakRule(0, "vote-without-log-check"), ...ACTIONS]) },
  ...IN_PICTURE,
  script: {
    category: "raft",
    title: ["A stale log\ncannot win.", "日志落后，\n就不能当选。"],
    titleClaims: [{ is: "refuses-vote", who: N2, rule: "log-up-to-date" }],
    topic: ["Election restriction", "选举限制"],
    poster: 0.595,
    speed: 0.02,
    scenes: [
      {
        when: 0.29,
        title: ["n3 misses a write.", "n3 错过了一次写入。"],
        text: [
          "It is isolated when a client writes x. n1 and n2 store x. Two of three are enough, so the client gets an OK.",
          "客户端写入 x 时，它正被隔离。n1 和 n2 存下了 x。三台中有两台就够了，于是客户端收到成功的回复。",
        ],
        claims: [all(copies("x", 2), confirmed("x")), always(isolated(N3))],
        show: "stack",
      },
      {
        when: { is: "down", who: N1 },
        title: ["The leader crashes. n3 is back.", "领导者宕机，n3 回来了。"],
        text: [
          "Two servers are left, and only n2 has x. The next leader’s log will become everybody’s.",
          "只剩两台，其中只有 n2 有 x。接下来谁当领导者，大家就以谁的日志为准。",
        ],
        claims: [
          all(
            { is: "leaderless" },
            { is: "reaches", who: N3, count: 2 },
            { is: "copies", entry: "x", count: 2 },
            { is: "applied", who: N2, entry: "x" },
          ),
          always(down(N1)),
          always(runs(N2)),
          always(runs(N3)),
          always(copies("x", 2)),
        ],
        show: "stack",
      },
      {
        when: { is: "asks", who: N3 },
        title: ["The stale server asks first.", "不该当选的先来拉票了。"],
        text: [
          "n3 does not know what it missed. Its vote request gives the term and index of its last log entry.",
          "n3 不知道自己错过了什么。它在请求里写明自己的日志止于哪个任期、哪个位置。",
        ],
        claims: [{ is: "sent", kind: "vote-request", from: N3, to: N2 }, always(LEADERLESS), always(copies("x", 2))],
        show: "stack",
        still: 0.579, // the request is on its way
        pace: [{ to: { is: "refuses-vote", who: N2, rule: "log-up-to-date" }, seconds: 9 }],
      },
      {
        when: { is: "refuses-vote", who: N2, rule: "log-up-to-date" },
        title: ["n2 says no.", "n2 拒绝了。"],
        text: [
          "It compares last entries: the newer term wins, then the longer log. Here the terms are equal, and n2’s log is longer.",
          "它比较双方的最后一个条目：先比任期，再比日志长度。这里任期相同，而 n2 的日志更长。",
        ],
        claims: [
          { is: "sent", kind: "vote-refused", from: N2, to: N3 },
          { is: "copies", entry: "x", count: 2, term: 1, index: 2 },
          never(leads(N3)),
        ],
        show: "stack",
        still: 0.595, // the refusal is on its way
        pace: [{ to: 0.605, seconds: 5 }],
      },
      {
        when: { is: "asks", who: N2 },
        title: ["n2 wins, and x is safe.", "n2 当选，x 保住了。"],
        text: [
          "A majority stored x, and a majority must vote. Any two majorities share a server, and that server refuses any candidate that lacks x.",
          "存下 x 的是多数派，当选也要多数派。任意两个多数派至少有一台重合，而这一台不会投给缺少 x 的候选者。",
        ],
        claims: [all({ is: "leads", who: N2 }, { is: "copies", entry: "x", count: 3 }), never(leads(N3))],
        show: "stack",
        pace: [{ to: { is: "copies", entry: "x", count: 3 }, seconds: 10 }],
        until: 0.84,
      },
      {
        chapter: {
          label: ["What if n2 said yes?", "如果 n2 同意了呢？"],
          topic: ["Without §5.4.1 of the Raft paper", "去掉 Raft 论文 §5.4.1 的规则"],
          heading: ["An acknowledged\nwrite is lost.", "已确认的写入\n丢了。"],
          headingClaims: [
            all(leads(N3), confirmed("x"), { is: "copies", entry: "", count: 1, term: 2, index: 2 }),
            never(copies("x", 3)),
          ],
        },
        branch: "unchecked",
        when: { is: "asks", who: N3 },
        title: ["n3 wins without x.", "n3 没有 x，却当选了。"],
        text: [
          "With the rule off, n2 does not compare logs. The client was told that x is written, and the new leader does not have it.",
          "关掉这条规则，n2 就不再比较日志。客户端已被告知 x 写入成功，新领导者却从没见过它。",
        ],
        claims: [
          all(
            { is: "leads", who: N3 },
            { is: "call", does: "write", value: "x", outcome: "done" },
            { is: "copies", entry: "", count: 1, term: 2, index: 2 },
          ),
          never(copies("x", 3)),
        ],
        show: "stack",
        still: 0.604,
        pace: [{ to: { is: "leads", who: N3 }, seconds: 8 }],
        until: 0.66,
      },
    ],
    cases: {
      "promise-in-memory": ["Acknowledging before fsync", "还没落盘就回复"],
    },
  },
};
