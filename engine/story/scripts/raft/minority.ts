/** Quorums: when an entry is committed, and why the minority side of a partition cannot commit (§5.3). */
import { C2, cluster, N1, N2, N3, N4, N5, partition, write } from "../../../run/cases/case.ts";
import { stepsOf } from "../../cases.ts";
import { always, never } from "../../claims.ts";
import { all } from "../../facts.ts";
import type { ScriptedStory } from "../../story.ts";
import { confirmed, CONNECTED, copies, leads } from "../facts.ts";
import { IN_PICTURE } from "./parts.ts";

export const MINORITY: ScriptedStory = {
  id: "minority",
  spec: cluster(7, { members: 5, clients: 2 }),
  startsAt: 0,
  steps: stepsOf([
    write(400, "a", N5),
    partition(550, [N5, N1], [N2, N3, N4]),
    write(560, "b", N5),
    write(900, "c", N2, C2),
  ]),
  endsAt: 1.1, // after a longer partition, the minority would rejoin with a higher term and force an election
  branches: {},
  ...IN_PICTURE,
  script: {
    category: "raft",
    title: ["Two of five\ncannot commit.", "五台中的两台\n无法提交。"],
    titleClaims: [all({ is: "reaches", who: N5, count: 2 }, copies("b", 2)), never(confirmed("b"))],
    topic: ["Quorum and network partitions", "多数派与网络分区"],
    poster: 0.76,
    speed: 0.03,
    scenes: [
      {
        when: 0.42,
        title: ["A client writes “a”.", "客户端写入“a”。"],
        text: [
          "The leader, n5, appends it to its log, the list of all writes. It replicates it to each follower. So far “a” is uncommitted.",
          "领导者 n5 把它追加到日志里，日志就是所有写入的清单。它给每个跟随者发一份副本。此时“a”还不算数。",
        ],
        claims: [
          all(copies("a", 1), { is: "call", does: "write", value: "a", outcome: "pending" }),
          always(leads(N5)),
          never({ is: "committed", who: N5, entry: "a" }),
        ],
        show: "stack",
        still: 0.446, // the copies are on their way
        pace: [{ to: { is: "committed", who: N5, entry: "a" }, seconds: 11 }],
      },
      {
        when: { is: "committed", who: N5, entry: "a" },
        title: ["Three of five confirm it: committed.", "五台中三台确认，即为提交。"],
        text: [
          "n5 does not wait for the last two answers. An entry of the leader’s own term is permanent once a majority, a quorum, has it on disk. Only then does the client get an OK.",
          "n5 不等最后两个回复。领导者本任期的条目，多数派写入磁盘后就永远算数。这时客户端才会收到成功的回复。",
        ],
        claims: [
          all({ is: "committed", who: N5, entry: "a" }, { is: "acknowledged", who: N5, entry: "a", count: 3 }),
          { is: "sent", kind: "response", from: N5 },
        ],
        show: "stack",
        still: { is: "acknowledged", who: N5, entry: "a", count: 3 },
        pace: [{ to: 0.48, seconds: 3 }],
      },
      {
        when: { is: "reaches", who: N5, count: 2 },
        title: ["The network is partitioned.", "网络分区了。"],
        text: [
          "n5 still thinks it leads, and accepts a write, “b”. It reaches only n1. Two copies are too few, so that client waits.",
          "n5 还以为自己是领导者，收下了写入“b”。可它只联系得上 n1。两份副本不够，这个客户端只能等。",
        ],
        claims: [
          all(
            { is: "leads", who: N5 },
            { is: "reaches", who: N1, count: 2 },
            { is: "copies", entry: "b", count: 2 },
            { is: "call", does: "write", value: "b", outcome: "pending" },
          ),
          always(confirmed("a")),
          always(leads(N5)),
          never(confirmed("b")),
        ],
        show: "stack",
        still: 0.61,
        pace: [{ to: 0.61, seconds: 7 }],
      },
      {
        when: { is: "asks", who: N2 },
        title: ["The other three elect n2.", "另外三台选出了 n2。"],
        text: [
          "For a moment, two servers call themselves leader. That does no harm: only one side can have a quorum.",
          "有那么一会儿，两台服务器都自称领导者。这并无害处：多数派只可能在一边。",
        ],
        claims: [
          all({ is: "leads", who: N5 }, { is: "leads", who: N2 }, { is: "reaches", who: N2, count: 3 }),
          never({ is: "committed", who: N5, entry: "b" }),
        ],
        show: "stack",
        still: 0.76,
        pace: [{ to: leads(N2), seconds: 6 }],
      },
      {
        when: 0.92,
        title: ["Their side carries on.", "这一边照常工作。"],
        text: [
          "Another client writes “c”, and three copies commit it. n5 has noticed that it has lost quorum, and has stepped down.",
          "另一个客户端写入“c”，三份副本让它得以提交。n5 发现多数派不再回应，已经退位。",
        ],
        claims: [all(copies("c", 3), confirmed("c")), never(leads(N5))],
        show: "stack",
      },
      {
        when: 1,
        title: ["Heal the partition.", "把两边接回去。"],
        text: ["One side has “b”, the other “c”. Which will stay?", "一边有“b”，一边有“c”。哪个会留下？"],
        claims: [always(copies("b", 2)), always(copies("c", 3)), never(CONNECTED)],
        show: "stack",
        turn: { until: { is: "connected" }, hint: ["Click “Heal”.", "点击“恢复连通”。"], solve: { type: "heal" } },
      },
      {
        when: { is: "connected" },
        title: ["The majority’s log wins.", "以多数派的日志为准。"],
        text: [
          "n1 and n5 hear from n2, and follow it. They drop “b” and adopt its entries.",
          "n1 和 n5 收到了 n2 的消息，转而跟随它。它们丢掉“b”，换上 n2 的条目。",
        ],
        claims: [
          all(
            { is: "leads", who: N2, term: 2 },
            { is: "copies", entry: "b", count: 0 },
            { is: "copies", entry: "c", count: 5 },
          ),
          always(CONNECTED),
        ],
        show: "stack",
      },
      {
        when: all({ is: "applied", who: N1, entry: "c" }, { is: "applied", who: N5, entry: "c" }),
        title: ["No acknowledged write was lost.", "已确认的写入没有丢失。"],
        text: [
          "No client was told that “b” was written. That is what a quorum is for: two sides can never both commit.",
          "从来没有人被告知“b”已写入。这就是多数派的用处：两边不可能各自做出决定。",
        ],
        claims: [always(copies("b", 0)), never(confirmed("b"))],
        show: "stack",
      },
    ],
    cases: {
      "leader-alone": ["A leader that commits alone", "独自提交的领导者"],
      "two-majorities": ["Membership change: two majorities", "成员变更：两个多数派"],
      "learner-counts": ["Membership change: a learner", "成员变更：学习者"],
    },
  },
};
