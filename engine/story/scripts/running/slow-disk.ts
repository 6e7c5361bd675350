/** A slow disk on the leader: the election ends the stall, but not the incident. */
import { SECOND } from "../../../base/units.ts";
import { N1, N2 } from "../../../run/cases/case.ts";
import { always } from "../../claims.ts";
import { all, not } from "../../facts.ts";
import type { ScriptedStory } from "../../story.ts";
import { down, leads, runs } from "../facts.ts";
import { cost, cureChapter, FIGURE, figureScene, MEMBERS, STAGING, STALLED, USUAL, withCure } from "./parts.ts";

const SLOW = [
  1,
  { type: "disk", process: N2, quality: { ...USUAL.disk, fsyncMin: 4 * SECOND, fsyncMax: 4 * SECOND } },
] as const;
const FAST = [21, { type: "disk", process: N2, quality: USUAL.disk }] as const;

const RUNS = withCure(
  { commands: [SLOW, FAST], endsAt: 31, elections: [[2.64, 2.73]] },
  { commands: [SLOW, [4, { type: "crash", process: N2 }], FAST, [21, { type: "restart", process: N2 }]], endsAt: 31 },
  ["Cure: Shut the slow member down", "对策：关掉慢的成员"],
);

const KEEP_FAILING = cost({ sentTo: [N2], failed: 50, deadline: 5 });

export const SLOW_DISK: ScriptedStory = {
  ...RUNS,
  id: "slow-disk",
  script: {
    category: "running",
    title: ["The leader’s disk\nslows down.", "领导者的磁盘\n变慢了。"],
    titleClaims: [all(leads(N2), { is: "fsync", who: N2, seconds: 4 })],
    topic: ["A slow disk", "磁盘变慢"],
    poster: 2.2,
    speed: 1,
    staging: STAGING,
    scenes: [
      {
        when: 0.5,
        title: ["Each fsync on n2 takes 4 s.", "n2 的每次 fsync 都要 4 秒。"],
        text: [
          "A client writes to the members in turn. The leader must store each entry, and while it waits for its disk, it sends no heartbeats.",
          "一个客户端轮流向各成员写入。领导者必须把每个条目存盘，而等待磁盘时，它发不出心跳。",
        ],
        claims: [all({ is: "fsync", who: N2, seconds: 4 }, STALLED), always(leads(N2))],
        ...MEMBERS,
        still: 2.2,
      },
      {
        when: { is: "asks" },
        title: ["n1 takes over.", "n1 接任。"],
        text: [
          "The followers cannot tell a slow leader from a dead one, so they elect another. Writes have stalled for 1.7 s.",
          "跟随者分不清领导者是慢了还是死了，于是另选了一个。写入停滞了 1.7 秒。",
        ],
        claims: [all(leads(N1), cost({ stalledFor: 1.7, elections: 1 })), always(runs(N2))],
        ...MEMBERS,
      },
      {
        when: 3,
        ask: {
          question: [
            "The cluster has a healthy leader again. Is the incident over?",
            "集群又有了健康的领导者。事故结束了吗？",
          ],
          choices: [
            { label: ["Yes, new writes succeed", "是的，新的写入都成功"], fact: cost({ sentTo: [N2], failed: 5 }) },
            {
              label: ["No, some writes keep failing", "没有，一部分写入持续失败"],
              fact: all(KEEP_FAILING, not(STALLED)),
              why: [
                "n2 answers a write only after its own slow disk has stored it.",
                "n2 要等自己的慢磁盘存好之后，才会应答写入。",
              ],
            },
            { label: ["No, the leader keeps changing", "没有，领导者不停地更换"], fact: not(cost({ elections: 1 })) },
          ],
        },
        title: ["Writes sent to n2 keep failing.", "发给 n2 的写入持续失败。"],
        text: [
          "n2 is still up, so the client still calls it, and gives up after 5 s. Its calls to the others succeed again.",
          "n2 还在运行，所以客户端仍会调用它，并在 5 秒后放弃。对其他成员的调用又能成功了。",
        ],
        claims: [KEEP_FAILING, always(all(leads(N1), runs(N2), not(STALLED)))],
        ...FIGURE,
      },
      {
        when: 21,
        title: ["A write that timed out may be stored.", "超时的写入也可能已经生效。"],
        text: [
          "The disk is fast again. Of the 61 failed writes, 45 took effect anyway. Retry only writes that are safe to repeat.",
          "磁盘恢复了。61 次失败的写入中，有 45 次仍然生效了。只有可以安全重复的写入才能重试。",
        ],
        claims: [always(cost({ failed: 61, applied: 45 }))],
        ...FIGURE,
        still: 21.5,
      },
      {
        ...cureChapter(["Shut the slow member down", "关掉慢的成员"], ["Until the disk is replaced", "在更换磁盘之前"]),
        when: 3.5,
        title: ["The operator kills n2.", "运维人员杀掉了 n2。"],
        text: [
          "Its connections close, so the client calls only the others. But just 2 of 3 members are up, so the lasting cure is a faster disk.",
          "它的连接断开了，客户端就只调用其他成员。但 3 个成员中只有 2 个在运行，所以根本的办法是更快的磁盘。",
        ],
        claims: [all(down(N2), { is: "voters", count: 3, up: 2 }), always(leads(N1))],
        ...MEMBERS,
        still: 8,
        until: 9,
      },
      figureScene(
        RUNS,
        {
          title: ["61 failed writes, or 21.", "61 次写入失败，或者 21 次。"],
          text: [
            "Both runs stall for 1.7 s. The election ends the stall, but writes fail for as long as clients call the slow member.",
            "两次运行都停滞了 1.7 秒。选举结束了停滞，但只要客户端还在调用慢成员，写入就会失败。",
          ],
        },
        cost({ failed: 61, stalledFor: 1.7 }),
        cost({ isCompared: true, failed: 21, stalledFor: 1.7 }),
      ),
    ],
  },
};
