/** Figure 7 of the Raft paper: who can be elected with these seven logs, and how the leader repairs each follower. */
import { MS } from "../../../base/units.ts";
import {
  atMs,
  cluster,
  N1,
  N2,
  N3,
  N4,
  N5,
  N6,
  N7,
  STEADY,
  type StoryCommand,
  timeOut,
} from "../../../run/cases/case.ts";
import type { ProcessId } from "../../../bus/command.ts";
import { stepsOf } from "../../cases.ts";
import { always } from "../../claims.ts";
import { all, type Fact } from "../../facts.ts";
import type { ScriptedStory } from "../../story.ts";
import { commitIndex, hasLog, haveLogs, leads, matchIndex, nextIndex, votedFor } from "../facts.ts";
import { IN_PICTURE } from "./parts.ts";

const LEADER = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6];
const LONGEST = [...LEADER, 7, 7];
const LOGS = [
  LEADER,
  [1, 1, 1, 4, 4, 5, 5, 6, 6],
  [1, 1, 1, 4],
  [...LEADER, 6],
  LONGEST,
  [1, 1, 1, 4, 4, 4, 4],
  [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
];

const possibleVotes = (who: ProcessId, count: number): Fact => ({ is: "possible-votes", who, count });
const repaired = (who: ProcessId): Fact => all(hasLog(who, [...LEADER, 8]), matchIndex(who, 11));

/** A leader repairs all followers at once. Their first rejections are delayed here, so that each gets a scene. */
function slowReply(from: ProcessId, ms: number): StoryCommand[] {
  const link = { from, to: N1 };
  return [
    atMs(50, { type: "link", link, quality: { ...STEADY.network, latencyMin: ms * MS, latencyMax: ms * MS } }),
    atMs(58, { type: "link", link, quality: STEADY.network }),
  ];
}

const SLOW_REPLIES = [N2, N3, N6, N7].flatMap((id, i) => slowReply(id, 20 + 30 * i)).sort((a, b) => a.at - b.at);

export const FIGURE_7: ScriptedStory = {
  id: "figure-7",
  spec: cluster(1, { members: 7, initialLogs: LOGS, ...STEADY }),
  startsAt: 0,
  isDetailed: true,
  steps: stepsOf([timeOut(20, N1), ...SLOW_REPLIES]),
  endsAt: 0.21,
  branches: { "d-leads": stepsOf([timeOut(20, N5)]) },
  ...IN_PICTURE,
  script: {
    category: "raft",
    title: ["Figure 7: seven logs\nbecome one.", "图 7：七份日志\n归于一致。"],
    titleClaims: [{ is: "same-logs" }],
    topic: ["Figure 7 of the Raft paper: log inconsistencies", "Raft 论文图 7：日志不一致"],
    poster: 0.01,
    speed: 0.004,
    staging: {
      isPaper: true,
      labels: { n2: "(a)", n3: "(b)", n4: "(c)", n5: "(d)", n6: "(e)", n7: "(f)" },
      indexes: ["commit", "match", "next"],
    },
    scenes: [
      {
        when: 0,
        title: ["n1, (a), (c) or (d) could be elected.", "n1、(a)、(c) 和 (d) 都可能当选。"],
        text: [
          "Each box shows a term. A winner needs four voters whose logs are no newer than its own. (e) has three, (b) two and (f) one.",
          "方框里是任期。当选需要四票，投票者的日志不能比候选者的新。(e) 最多得三票，(b) 两票，(f) 一票。",
        ],
        claims: [
          always(haveLogs(...LOGS)),
          always(all(...[N7, N3, N6, N2, N1, N4, N5].map((id, i) => possibleVotes(id, i + 1)))),
        ],
        show: "stack",
      },
      {
        when: { is: "asks", who: N1 },
        title: ["n1 wins term 8, although (c) and (d) refuse.", "尽管 (c) 和 (d) 拒绝，n1 仍赢得任期 8。"],
        text: [
          "It assumes that all have its ten entries, so every nextIndex starts at 11. It sends its no-op for that index.",
          "它假定大家都有它的十个条目，所以 nextIndex 都从 11 开始。它发出位于该索引的空条目。",
        ],
        claims: [
          all(
            { is: "leads", who: N1, term: 8 },
            votedFor(N1, N2, N3, N6, N7),
            ...[N2, N3, N4, N5, N6, N7].map((id) => nextIndex(id, 11)),
          ),
          { is: "refuses-vote", who: N4, rule: "log-up-to-date" },
          { is: "refuses-vote", who: N5, rule: "log-up-to-date" },
        ],
        still: 0.048,
        show: "stack",
      },
      {
        when: 0.052,
        title: ["(c) and (d) lose their extra entries.", "(c) 和 (d) 多出的条目被删除。"],
        text: [
          "They match at index 10, so the no-op replaces all that follows. The other four reject it; their replies are slowed here.",
          "它们的索引 10 与领导者一致，于是空条目取代了其后的全部条目。另外四台拒绝；这里放慢了它们的回复。",
        ],
        claims: [
          all(
            repaired(N4),
            repaired(N5),
            ...[N2, N3, N6, N7].map((from): Fact => ({ is: "sent", kind: "append-refused", from })),
          ),
        ],
        show: "stack",
        names: ["appends"],
      },
      {
        when: nextIndex(N2, 10),
        title: ["(a) lacks one entry: the leader resends from index 10.", "(a) 缺一个条目：领导者从索引 10 起重发。"],
        text: [
          "Index 9 matches, so (a) accepts the rest, and its nextIndex goes from 10 to 12. Four of seven then have the no-op, and the whole log commits.",
          "索引 9 一致，(a) 便接受其余条目，它的 nextIndex 从 10 变为 12。七台中有四台存下空条目，整份日志随之提交。",
        ],
        claims: [all(repaired(N2), commitIndex(N1, 11), { is: "copies", entry: "", count: 4 })],
        show: "stack",
        names: ["appends"],
      },
      {
        when: nextIndex(N3, 5),
        title: ["(b) is far behind: the leader resends from index 5.", "(b) 落后很多：领导者从索引 5 起重发。"],
        text: [
          "The paper’s basic rule lowers nextIndex by one per rejection. As in etcd, the rejection here says where the log ends.",
          "论文的基本规则是每被拒绝一次，nextIndex 退一格。这里与 etcd 一样，拒绝消息会注明日志止于何处。",
        ],
        claims: [repaired(N3), always(leads(N1))],
        show: "stack",
        names: ["appends"],
      },
      {
        when: nextIndex(N6, 6),
        title: ["(e) conflicts: the leader resends from index 6.", "(e) 有冲突：领导者从索引 6 起重发。"],
        text: [
          "Its log ends in term 4. The leader’s last entry of that term is at index 5, so (e) loses indexes 6 and 7.",
          "它的日志止于任期 4。领导者在该任期的最后一个条目位于索引 5，所以 (e) 的索引 6 和 7 被覆盖。",
        ],
        claims: [repaired(N6), always(leads(N1))],
        show: "stack",
        names: ["appends"],
      },
      {
        when: nextIndex(N7, 4),
        title: ["(f) shares only term 1: resend from index 4.", "(f) 只有任期 1 一致：领导者从索引 4 起重发。"],
        text: [
          "Its eight entries of terms 2 and 3 were never committed, and are replaced. All seven logs now match.",
          "它在任期 2 和 3 的八个条目从未提交，全部被覆盖。七份日志至此一致。",
        ],
        claims: [all(repaired(N7), { is: "same-logs" })],
        show: "stack",
        names: ["appends"],
        until: 0.19,
      },
      {
        chapter: {
          label: ["What if (d) wins?", "如果 (d) 当选呢？"],
          topic: ["Uncommitted entries", "未提交的条目"],
          heading: ["The winner decides\nwhich entries stay.", "哪些条目留下，\n取决于谁当选。"],
          headingClaims: [],
        },
        branch: "d-leads",
        when: { is: "asks", who: N5 },
        title: ["(d) wins, and its entries of term 7 commit.", "(d) 当选，它在任期 7 的条目被提交。"],
        text: [
          "Only (d) had them. An uncommitted entry may be overwritten or kept, so its client cannot assume either.",
          "原本只有 (d) 存有它们。未提交的条目可能被覆盖，也可能留下，客户端不能作任何假定。",
        ],
        claims: [all(leads(N5), hasLog(N5, [...LONGEST, 8]), commitIndex(N5, 13), { is: "same-logs" })],
        show: "stack",
        until: 0.1,
      },
    ],
  },
};
