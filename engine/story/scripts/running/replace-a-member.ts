/** The order in which a dead member is replaced. The lesson `add-a-member` explains membership changes and learners. */
import type { MembershipStep } from "../../../bus/command.ts";
import { N1, N2, N3, N4 } from "../../../run/cases/case.ts";
import { always } from "../../claims.ts";
import { all, type Fact, not } from "../../facts.ts";
import type { ScriptedStory } from "../../story.ts";
import { down, LEADERLESS, leads, runs } from "../facts.ts";
import { cost, cureChapter, FIGURE, figureScene, MEMBERS, STAGING, STALLED, withCure } from "./parts.ts";

const DIES = [1, { type: "crash", process: N3 }] as const;
const change = (at: number, step: MembershipStep) =>
  [at, { type: "membership", member: N2, transition: "auto", steps: [step] }] as const;
const add = (at: number) => change(at, { operation: "add-voter", id: N4 });
const start = (at: number) => [at, { type: "spawn", process: N4 }] as const;

const RUNS = withCure(
  { commands: [DIES, add(4), start(24)], endsAt: 34 },
  { commands: [DIES, change(4, { operation: "remove", id: N3 }), add(7), start(27)], endsAt: 37 },
  ["Cure: Remove the dead member first", "对策：先移除宕机的成员"],
);

const voters = (count: number, up: number, needs: number): Fact => ({ is: "voters", count, up, needs });

export const REPLACE_A_MEMBER: ScriptedStory = {
  ...RUNS,
  id: "replace-a-member",
  script: {
    category: "running",
    title: ["A dead member\nis replaced.", "替换一个\n宕机的成员。"],
    titleClaims: [all(down(N3), runs(N4))],
    topic: ["Replacing a member", "替换成员"],
    poster: 8,
    speed: 1,
    staging: STAGING,
    scenes: [
      {
        when: 0.5,
        title: ["n3 dies for good.", "n3 彻底坏了。"],
        text: [
          "Writes go on. etcd refuses to add a member now, with “unhealthy cluster”. So the operator turns off --strict-reconfig-check.",
          "写入照常进行。这时 etcd 会以“unhealthy cluster”拒绝添加成员。于是运维人员关掉了 --strict-reconfig-check。",
        ],
        claims: [down(N3), always(all(leads(N2), not(STALLED), cost({ failed: 0 })))],
        ...MEMBERS,
        still: 3,
      },
      {
        when: 4,
        title: ["Adding n4 stops the cluster.", "添加 n4 让集群停摆。"],
        text: [
          "The dead member still counts, and the new one has not started. Of 4 voters, 2 are up, and 3 are needed.",
          "宕机的成员仍被计入，新成员又还没启动。4 个投票成员中有 2 个在运行，而多数派需要 3 个。",
        ],
        claims: [all(voters(4, 2, 3), STALLED, LEADERLESS), always(down(N3))],
        ...MEMBERS,
        still: 8,
      },
      {
        when: 24,
        title: ["Only n4’s start ends the outage.", "n4 启动，中断才结束。"],
        text: [
          "Nobody could undo the change, because that is a write too. Writes have stalled for 20.6 s, and 157 have failed.",
          "这次变更无法撤销，因为撤销也是一次写入。写入停滞了 20.6 秒，157 次失败。",
        ],
        claims: [all(runs(N4), leads(N1), cost({ stalledFor: 20.6, failed: 157 }))],
        ...FIGURE,
        still: 29,
        until: 29,
      },
      {
        ...cureChapter(
          ["Remove the dead member first", "先移除宕机的成员"],
          ["The order that etcd insists on", "etcd 坚持的顺序"],
        ),
        when: 3.5,
        title: ["The operator removes n3 first.", "运维人员先移除 n3。"],
        text: [
          "The cluster shrinks to 2 voters, and needs both of them for every write.",
          "集群缩小到 2 个投票成员，每次写入都需要它们两个。",
        ],
        claims: [voters(2, 2, 2), always(all(leads(N2), not(STALLED)))],
        ...MEMBERS,
        still: 5,
      },
      {
        when: 7,
        ask: {
          question: [
            "Again n4 is added long before it starts. Do writes stop this time?",
            "n4 又一次在启动之前很久就被添加。这次写入会停吗？",
          ],
          choices: [
            { label: ["Yes, until n4 starts", "会，直到 n4 启动"], fact: STALLED },
            {
              label: ["No", "不会"],
              fact: all(not(STALLED), cost({ stalledFor: 0 })),
              why: [
                "Growing from two voters to three does not raise the majority.",
                "投票成员从两个增加到三个，多数派不变。",
              ],
            },
          ],
        },
        title: ["The majority is still there.", "多数派还在。"],
        text: [
          "Of 3 voters, 2 are up, and that is enough. If n4 never starts, the operator can simply remove it again.",
          "3 个投票成员中有 2 个在运行，这就够了。就算 n4 永远不启动，运维人员也可以再把它移除。",
        ],
        claims: [voters(3, 2, 2), always(all(leads(N2), not(STALLED), cost({ failed: 0 })))],
        ...MEMBERS,
        still: 12,
        until: 14,
      },
      figureScene(
        RUNS,
        {
          title: ["157 failed writes, or none.", "157 次写入失败，或者一次也没有。"],
          text: [
            "The wrong order stalls writes for 20.6 s. Leave etcd’s check on: remove the dead member, then add the new one, and then start it.",
            "错误的顺序让写入停滞 20.6 秒。请保持 etcd 的检查开启：先移除宕机的成员，再添加新成员，然后启动它。",
          ],
        },
        cost({ failed: 157, stalledFor: 20.6 }),
        cost({ isCompared: true, failed: 0, stalledFor: 0 }),
      ),
    ],
    cases: { "add-a-member": ["How a member joins as a learner", "成员怎样以学习者的身份加入"] },
  },
};
