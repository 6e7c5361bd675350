/** A rolling restart: killing the leader loses writes, and stopping it gracefully does not. */
import type { ProcessId } from "../../../bus/command.ts";
import { N1, N2, N3 } from "../../../run/cases/case.ts";
import { always } from "../../claims.ts";
import { all, not } from "../../facts.ts";
import type { ScriptedStory } from "../../story.ts";
import { down, LEADERLESS, leads, runs } from "../facts.ts";
import { cost, cureChapter, FIGURE, figureScene, MEMBERS, STAGING, STALLED, withCure } from "./parts.ts";

const cycle = (type: "crash" | "stop", process: ProcessId, from: number, to: number) =>
  [
    [from, { type, process }],
    [to, { type: "restart", process }],
  ] as const;

const RUNS = withCure(
  { commands: [...cycle("crash", N1, 1, 4), ...cycle("crash", N3, 11, 14), ...cycle("crash", N2, 21, 24)], endsAt: 34 },
  {
    commands: [...cycle("stop", N1, 1, 4.05), ...cycle("stop", N3, 11.05, 14.1), ...cycle("stop", N2, 21.1, 24.25)],
    endsAt: 34.25,
    elections: [[21.14, 21.25]],
  },
  ["Cure: Stop them gracefully", "对策：改为优雅停止"],
);

const LOST_AT_FOLLOWERS = all(cost({ failed: 13 }), cost({ sentTo: [N1, N3], failed: 13, deadline: 5 }));

export const ROLLING_RESTART: ScriptedStory = {
  ...RUNS,
  id: "rolling-restart",
  script: {
    category: "running",
    title: ["Each member\nrestarts in turn.", "各个成员\n依次重启。"],
    titleClaims: [down(N1), down(N3), down(N2)],
    topic: ["A rolling restart", "滚动重启"],
    poster: 21.4,
    speed: 1,
    staging: STAGING,
    scenes: [
      {
        when: 0.5,
        title: ["Killing a follower costs nothing.", "杀掉跟随者没有代价。"],
        text: [
          "n1 and then n3 get SIGKILL, and are restarted. Their connections close, so the client writes to the other members. No write fails.",
          "n1 和 n3 先后收到 SIGKILL，然后重启。它们的连接断开，客户端就改向其他成员写入。没有写入失败。",
        ],
        claims: [down(N1), all(runs(N1), down(N3)), always(all(leads(N2), cost({ failed: 0 }), not(STALLED)))],
        ...MEMBERS,
        still: 12,
      },
      {
        when: 21,
        title: ["Now the leader is killed.", "现在领导者被杀掉。"],
        text: [
          "The client’s connection to n2 closes too. It goes on writing to n1 and n3, which are healthy.",
          "客户端与 n2 的连接也断开了。它继续向健康的 n1 和 n3 写入。",
        ],
        claims: [always(all(down(N2), runs(N1), runs(N3), LEADERLESS))],
        ...MEMBERS,
        still: 21.5,
      },
      {
        when: 21.6,
        ask: {
          question: [
            "What becomes of the writes that are sent before the next election?",
            "下一次选举之前发出的写入会怎样？",
          ],
          choices: [
            {
              label: ["They wait for the new leader, and succeed", "它们等到新领导者，然后成功"],
              fact: cost({ failed: 0 }),
            },
            {
              label: ["They time out", "它们超时"],
              fact: LOST_AT_FOLLOWERS,
              why: [
                "A follower does not send a write again after it has forwarded it.",
                "跟随者转发过的写入，不会再发第二次。",
              ],
            },
            {
              label: ["They are refused at once", "它们马上被拒绝"],
              fact: all(cost({ deadline: 0 }), not(cost({ failed: 0 }))),
            },
          ],
        },
        title: ["Followers forward writes to a dead leader.", "跟随者把写入转发给已死的领导者。"],
        text: [
          "n3 is elected after a stall of 1.3 s, but those writes are gone. The client waits 5 s for each, and 13 fail.",
          "停滞 1.3 秒之后，n3 当选，但那些写入已经丢了。客户端每次都等满 5 秒，共有 13 次失败。",
        ],
        claims: [all(leads(N3), LOST_AT_FOLLOWERS, cost({ stalledFor: 1.3, applied: 0 }))],
        ...FIGURE,
        until: 29,
      },
      {
        ...cureChapter(
          ["Stop them gracefully", "改为优雅停止"],
          ["SIGTERM instead of SIGKILL", "用 SIGTERM 代替 SIGKILL"],
        ),
        when: 21,
        title: ["With SIGTERM, the leader hands over.", "收到 SIGTERM，领导者会移交。"],
        text: [
          "n2 tells n1 to start an election at once, so no timer has to run out. n2 also waits for its open calls, so give it a long grace period.",
          "n2 让 n1 立即发起选举，不必等定时器到期。n2 还会等待未结束的调用，所以宽限期要留长一些。",
        ],
        claims: [all(leads(N1), runs(N2)), all(down(N2), not(STALLED)), always(cost({ failed: 0 }))],
        ...MEMBERS,
        until: 23,
      },
      figureScene(
        RUNS,
        {
          title: ["13 failed writes, or none.", "13 次写入失败，或者一次也没有。"],
          text: [
            "Both ways change the leader once. The kill stalls writes for 1.3 s, and the handover for 0.1 s.",
            "两种方式都更换一次领导者。杀掉它让写入停滞 1.3 秒，移交只停滞 0.1 秒。",
          ],
        },
        cost({ failed: 13, elections: 1, stalledFor: 1.3 }),
        cost({ isCompared: true, failed: 0, elections: 1, stalledFor: 0.1 }),
      ),
    ],
  },
};
