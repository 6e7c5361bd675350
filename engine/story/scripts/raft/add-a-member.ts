/** Membership change: a new server joins as a learner, so that it cannot cost the cluster its quorum (thesis §4.2.1). */
import { atMs, cluster, crash, heal, N1, N2, N3, N4, partition, write } from "../../../run/cases/case.ts";
import type { MembershipStep } from "../../../bus/command.ts";
import { stepsOf } from "../../cases.ts";
import { always, never } from "../../claims.ts";
import { all, type Fact, not } from "../../facts.ts";
import type { ScriptedStory } from "../../story.ts";
import { confirmed, copies, down, HAS_LEADER, LEADERLESS, leads, QUORUM } from "../facts.ts";
import { IN_PICTURE } from "./parts.ts";

const change = (ms: number, operation: MembershipStep["operation"]) =>
  atMs(ms, { type: "membership", member: N1, transition: "auto", steps: [{ operation, id: N4 }] });

const BEFORE = [
  write(300, "a", N1),
  crash(400, N3),
  atMs(450, { type: "spawn", process: N4 }),
  partition(450, [N1, N2, N3], [N4]),
];
const AS_LEARNER: Fact = { is: "committed", who: N1, entry: "add learner n4" };
const AS_VOTER: Fact = { is: "committed", who: N1, entry: "add voter n4" };
const CUT_OFF: Fact = { is: "unreachable", who: N4 };

export const ADD_A_MEMBER: ScriptedStory = {
  id: "add-a-member",
  spec: cluster(10),
  startsAt: 0,
  steps: stepsOf([
    ...BEFORE,
    change(460, "add-learner"),
    write(600, "b", N1),
    heal(750),
    change(1_000, "add-voter"),
    write(1_150, "c", N1),
  ]),
  endsAt: 1.35,
  branches: { voter: stepsOf([...BEFORE, change(460, "add-voter"), write(600, "b", N1)]) },
  ...IN_PICTURE,
  script: {
    category: "raft",
    title: ["Catch up first,\nvote later.", "先追上进度，\n再参与投票。"],
    titleClaims: [all(AS_LEARNER, not(AS_VOTER), { is: "applied", who: N4, entry: "b" }), AS_VOTER],
    topic: ["Membership change with a learner", "成员变更与学习者"],
    poster: 0.7,
    speed: 0.04,
    scenes: [
      {
        when: 0.4,
        title: ["n3 has failed.", "n3 坏了。"],
        text: [
          "n1 and n2 are two of three, so the cluster still works. It has no fault to spare, and needs a replacement.",
          "n1 和 n2 是三台中的两台，集群还能工作。但它再也经不起故障了，需要一台替补。",
        ],
        claims: [always(all(down(N3), leads(N1), QUORUM))],
        show: "stack",
      },
      {
        when: 0.46,
        title: ["n4 joins as a learner.", "n4 以学习者的身份加入。"],
        text: [
          "The change is a log entry, committed like a write. A learner gets the log, but has no vote. Nobody can reach n4 yet.",
          "变更也是一个日志条目，和写入一样要提交。学习者接收日志，但没有投票权。现在还没人连得上 n4。",
        ],
        claims: [AS_LEARNER, always(CUT_OFF)],
        show: "stack",
      },
      {
        when: 0.6,
        title: ["Writes still commit.", "写入照常提交。"],
        text: [
          "A quorum is still two of the three voters. If n4 never answers, the cluster has lost nothing.",
          "多数派仍然是三个投票成员中的两个。就算 n4 永远不应答，集群也没有损失。",
        ],
        claims: [all(confirmed("b"), copies("b", 2)), always(all(CUT_OFF, QUORUM))],
        show: "stack",
      },
      {
        when: not(CUT_OFF),
        title: ["n4 catches up.", "n4 追上进度。"],
        text: [
          "Its network works now, and the leader sends it the log. A large store can take minutes, and no write waits for it.",
          "它的网络通了，领导者把日志发给它。数据多时这可能要几分钟，但没有哪次写入需要等它。",
        ],
        claims: [{ is: "applied", who: N4, entry: "b" }, always(HAS_LEADER), never(AS_VOTER)],
        show: "stack",
      },
      {
        when: 1,
        title: ["Only now does it get a vote.", "到这时它才有投票权。"],
        text: [
          "A quorum becomes three of four, and n4 is ready to be the third: “c” commits. Next, an operator would remove n3.",
          "多数派变成四台中的三台，而 n4 已能当这第三台：“c”提交了。接下来，运维人员会移除 n3。",
        ],
        claims: [AS_VOTER, all(confirmed("c"), copies("c", 3)), always(down(N3))],
        show: "stack",
        until: 1.3,
      },
      {
        chapter: {
          label: ["Add it as a voter at once", "直接加为投票成员"],
          topic: ["Why etcd has learners", "etcd 为什么要有学习者"],
          heading: ["One more server,\nand no quorum.", "多了一台服务器，\n却没了多数派。"],
          headingClaims: [all(AS_VOTER, not(QUORUM))],
        },
        branch: "voter",
        when: 0.46,
        title: ["n4 joins as a voter.", "n4 以投票成员的身份加入。"],
        text: [
          "n1 and n2 commit the change under the old rule, two of three. From then on, a quorum is three of four.",
          "n1 和 n2 按旧规则（三台中的两台）提交了变更。从此，多数派是四台中的三台。",
        ],
        claims: [AS_VOTER, always(all(CUT_OFF, down(N3)))],
        show: "stack",
      },
      {
        when: 0.6,
        title: ["Nothing commits any more.", "什么都提交不了了。"],
        text: [
          "Only n1 and n2 reach each other. They cannot even remove n4 again, because that change needs a quorum too.",
          "只有 n1 和 n2 彼此连通。它们连移除 n4 都做不到，因为那次变更同样需要多数派。",
        ],
        claims: [always(all(LEADERLESS, not(QUORUM))), never(confirmed("b"))],
        show: "stack",
        still: 0.7,
        until: 0.9,
      },
    ],
    cases: {
      "learner-counts": ["If a learner counted towards the quorum", "如果把学习者计入多数派"],
      "two-majorities": ["Adding two voters at once", "一次加入两个投票成员"],
    },
  },
};
