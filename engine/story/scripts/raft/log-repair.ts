/** Log repair: how a leader corrects a follower's log (§5.3), and when it sends a snapshot instead (§7). */
import {
  atMs,
  C2,
  cluster,
  crash,
  heal,
  N1,
  N2,
  N3,
  partition,
  restart,
  timeOut,
  write,
} from "../../../run/cases/case.ts";
import { stepsOf } from "../../cases.ts";
import { always, never } from "../../claims.ts";
import { all } from "../../facts.ts";
import type { ScriptedStory } from "../../story.ts";
import { confirmed, copies, down, leads, runs } from "../facts.ts";
import { IN_PICTURE } from "./parts.ts";

export const LOG_REPAIR: ScriptedStory = {
  id: "log-repair",
  spec: cluster(10, { clients: 2, snapshotEntries: 6 }),
  startsAt: 0,
  steps: stepsOf([
    write(260, "a", N1),
    partition(350, [N1], [N2, N3]),
    write(360, "b", N1),
    crash(420, N1),
    heal(421),
    write(700, "c", null, C2),
    atMs(820, { type: "transfer", to: N3 }),
    restart(1_000, N1),
    timeOut(1_005, N1),
  ]),
  endsAt: 1.2,
  branches: {
    "far-behind": stepsOf([
      crash(260, N3),
      ...["a", "b", "c", "d", "e"].map((value, i) => write(270 + 100 * i, value, N1)),
      restart(850, N3),
    ]),
  },
  ...IN_PICTURE,
  script: {
    category: "raft",
    title: ["The leader’s log wins.", "以领导者的日志为准。"],
    titleClaims: [
      copies("b", 1),
      all({ is: "call", does: "write", value: "b", outcome: "unknown" }, { is: "same-logs" }, copies("b", 0)),
    ],
    topic: ["Log repair and snapshots", "日志修复与快照"],
    poster: 1.07,
    speed: 0.02,
    scenes: [
      {
        when: 0.35,
        title: ["n1 writes “b”, and crashes.", "n1 写下“b”，随即宕机。"],
        text: [
          "It was the leader, but isolated. So “b” is in its own log and in no other. The client never gets an OK.",
          "它是领导者，但已被隔离。所以“b”只在它自己的日志里。客户端始终没有收到成功的回复。",
        ],
        claims: [
          all({ is: "leads", who: N1 }, { is: "reaches", who: N1, count: 1 }),
          all(
            { is: "down", who: N1 },
            { is: "copies", entry: "b", count: 1 },
            { is: "call", does: "write", value: "b", outcome: "unknown" },
          ),
          never(copies("b", 2)),
          never(confirmed("b")),
        ],
        show: "stack",
      },
      {
        when: { is: "asks", who: N2 },
        title: ["The others go on without it.", "其他两台继续前进。"],
        text: [
          "n2 leads and commits “c”. Then it transfers leadership to n3. Where n1 has “b”, they have an entry of term 2.",
          "n2 当选并提交了“c”，随后把领导权交给 n3。在 n1 存放“b”的位置上，它们存的是任期 2 的条目。",
        ],
        claims: [
          all({ is: "leads", who: N2 }, { is: "call", does: "write", value: "c", outcome: "done" }),
          all(
            { is: "leads", who: N3 },
            { is: "copies", entry: "b", count: 1, index: 3 },
            { is: "copies", entry: "", count: 2, term: 2, index: 3 },
          ),
          always(down(N1)),
        ],
        show: "stack",
        still: 0.93,
        pace: [{ to: 0.93, seconds: 9 }],
      },
      {
        when: { is: "runs", who: N1 },
        title: ["n1 is back, two terms behind.", "n1 回来了，落后两个任期。"],
        text: [
          "It still has “b”, and asks for votes for term 2. The others are in term 3, and refuse any candidate with a lower term: they do not even answer.",
          "它还留着“b”，并为任期 2 拉票。另外两台已在任期 3，会拒绝任何任期更低的候选者：连回复都不给。",
        ],
        claims: [
          all({ is: "asks", who: N1, term: 2 }, { is: "sent", kind: "vote-request", from: N1, to: N2 }),
          always(all(copies("b", 1), runs(N1), { is: "leads", who: N3, term: 3 }, { is: "follows", who: N2, term: 3 })),
          never({ is: "votes", who: N1, count: 2 }),
        ],
        show: "stack",
        still: 1.025, // both requests have arrived
        pace: [{ from: 1.005, to: 1.025, seconds: 4 }],
      },
      {
        when: { is: "follows", who: N1, term: 3 },
        title: ["The logs do not match.", "日志不匹配。"],
        text: [
          "The leader names the entry before its new ones, by index and term. n1 lacks it, and refuses. So the leader goes back to the last entry that both share, “a”, and sends all that follows.",
          "领导者发来新条目时，会注明前一个条目的索引和任期。n1 没有那个条目，于是拒绝。领导者退回到双方最后一个相同的条目“a”，把之后的全部发来。",
        ],
        claims: [
          all({ is: "sent", kind: "append-refused", from: N1 }, { is: "copies", entry: "a", count: 3, index: 2 }),
          never({ is: "same-logs" }),
          always(leads(N3)),
        ],
        show: "stack",
        names: ["appends"],
        still: 1.088, // the entries are on their way
        pace: [{ from: 1.06, to: { is: "copies", entry: "b", count: 0 }, seconds: 8 }],
      },
      {
        when: { is: "copies", entry: "b", count: 0 },
        title: ["“b” is overwritten.", "“b”被覆盖了。"],
        text: [
          "All three logs match again. Only an uncommitted entry can be removed this way.",
          "三份日志又一致了。只有从未提交的条目才会这样被丢掉。",
        ],
        claims: [always({ is: "same-logs" }), always(copies("c", 3)), never(confirmed("b"))],
        show: "stack",
        still: 1.1,
      },
      {
        chapter: {
          label: ["What if it missed too much?", "如果落后太多呢？"],
          topic: ["Snapshots", "快照"],
          heading: ["Too far behind\nfor the log.", "落后太多，\n日志补不上了。"],
          headingClaims: [{ is: "sent", kind: "snapshot" }],
        },
        branch: "far-behind",
        when: 0.26,
        title: ["n3 is down for five writes.", "n3 宕机期间，错过了五次写入。"],
        text: [
          "A log cannot grow forever. The others save their state as a snapshot, and discard the oldest entries.",
          "日志不能无限增长。另外两台把当前状态存成快照，再丢掉最旧的条目。",
        ],
        claims: [always(down(N3)), all(...["a", "b", "c", "d", "e"].map((value) => confirmed(value)), copies("a", 0))],
        show: "stack",
        pace: [{ to: confirmed("e"), seconds: 8 }],
      },
      {
        when: { is: "runs", who: N3 },
        title: ["It gets the snapshot instead.", "那就直接发快照。"],
        text: [
          "The entries that n3 needs are gone. So the leader sends their result: the value is “e”.",
          "n3 需要的条目已经不在了。于是领导者直接发送结果：当前的值是“e”。",
        ],
        claims: [
          { is: "sent", kind: "snapshot", to: N3 },
          all({ is: "applied", who: N3, entry: "e" }, { is: "copies", entry: "e", count: 2 }),
        ],
        show: "stack",
        pace: [{ from: { is: "sent", kind: "snapshot" }, to: { is: "applied", who: N3, entry: "e" }, seconds: 5 }],
        until: 0.97,
      },
    ],
    cases: {
      "wrong-place": ["Without the consistency check", "没有一致性检查"],
      "stubborn-entry": ["A follower keeps a conflicting entry", "不肯丢掉条目的跟随者"],
    },
  },
};
