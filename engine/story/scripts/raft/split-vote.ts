/** Split votes, and why election timeouts are randomized (§5.2). */
import { breakRule, N1, N3, N5 } from "../../../run/cases/case.ts";
import { caseNamed, stepsOf } from "../../cases.ts";
import { always, never } from "../../claims.ts";
import { all } from "../../facts.ts";
import type { ScriptedStory } from "../../story.ts";
import { LEADERLESS, HAS_LEADER } from "../facts.ts";
import { IN_PICTURE, RING_ALONE } from "./parts.ts";

export const SPLIT_VOTE: ScriptedStory = {
  ...caseNamed("all-at-once"),
  endsAt: 0.9,
  steps: stepsOf([breakRule(0, "same-election-timeouts")]),
  branches: { kept: [] },
  id: "split-vote",
  ...IN_PICTURE,
  script: {
    category: "raft",
    title: ["All ask for votes.\nNobody wins.", "都在拉票，\n谁也赢不了。"],
    titleClaims: [
      { is: "roles", role: "candidate", count: 5 },
      { is: "roles", role: "follower", count: 5, term: 1 },
      always(LEADERLESS),
    ],
    topic: ["Split votes", "选票瓜分（split vote）"],
    poster: 0.154,
    speed: 0.03,
    scenes: [
      {
        when: 0,
        title: ["What if all election timeouts were equal?", "如果计时器都一样长呢？"],
        text: [
          "Raft randomizes them. Here that rule is off: each of the five servers waits 150 ms.",
          "Raft 的计时器本来是随机的。这里关掉了这条规则：五台服务器都等 150 毫秒。",
        ],
        claims: [always({ is: "timers", fromMs: 149, toMs: 150 }), always({ is: "roles", role: "follower", count: 5 })],
        ...RING_ALONE,
        names: ["timeouts"],
      },
      {
        when: { is: "asks" },
        title: ["Five candidates at once.", "同时冒出五个候选者。"],
        text: [
          "Each votes for itself and asks the others. Their requests cross on the way.",
          "每台都先投自己一票，再向别人拉票。这些请求在路上擦肩而过。",
        ],
        claims: [
          { is: "roles", role: "candidate", count: 5, term: 1 },
          { is: "votes", who: N3, count: 1 },
        ],
        ...RING_ALONE,
        still: 0.155, // the requests are on their way
        pace: [{ to: { is: "sent", kind: "vote-refused" }, seconds: 8 }],
      },
      {
        when: { is: "sent", kind: "vote-refused" },
        title: ["Every answer is no.", "得到的全是拒绝。"],
        text: [
          "A server has one vote per term, and each has used it. One vote of five is no majority. Term 1 gets no leader.",
          "每个任期只有一票，而大家都已经投给了自己。五票中的一票不是多数派，任期 1 没有领导者。",
        ],
        claims: [
          { is: "refuses-vote", who: N1, rule: "one-vote-a-term" },
          never({ is: "sent", kind: "vote-granted" }),
          always(LEADERLESS),
        ],
        ...RING_ALONE,
        still: 0.1635, // the vote rejections have just been sent
        pace: [{ to: { is: "roles", role: "follower", count: 5 }, seconds: 3.5 }],
      },
      {
        when: { is: "asks", term: 2 },
        title: ["Again, and again.", "一次又一次。"],
        text: [
          "They wait equally long, so they collide in every term. No server is broken, and still nothing can be written.",
          "等的时间一样长，所以每个任期都会撞在一起。没有一台服务器出故障，却什么也写不进去。",
        ],
        claims: [
          { is: "roles", role: "candidate", count: 5, term: 2 },
          { is: "roles", role: "candidate", count: 5, term: 5 },
          always({ is: "reaches", who: N1, count: 5 }),
          always(LEADERLESS),
        ],
        ...RING_ALONE,
        still: 0.845,
        until: 0.9,
      },
      {
        chapter: {
          label: ["Replay with random timeouts", "换成随机计时器，再来一次"],
          topic: ["§5.2 of the Raft paper", "Raft 论文 §5.2"],
          heading: ["Randomness breaks the tie.", "随机性打破僵局。"],
          headingClaims: [HAS_LEADER],
        },
        branch: "kept",
        when: 0,
        title: ["Each draws its own timeout.", "各抽各的等待时间。"],
        text: [
          "The same five servers on the same network. This time each waits between 150 and 300 ms.",
          "还是这五台服务器，还是这个网络。这一次，等待时间在 150 到 300 毫秒之间。",
        ],
        claims: [always({ is: "timers", fromMs: 150, toMs: 300 }), always({ is: "roles", role: "follower", count: 5 })],
        ...RING_ALONE,
        names: ["timeouts"],
      },
      {
        when: { is: "asks", who: N5 },
        title: ["n5 has a head start, and wins.", "n5 抢先一步，顺利当选。"],
        text: [
          "Its requests arrive before another timer fires. Votes can still split by bad luck. Then all draw again.",
          "别的计时器还没到期，它的请求就到了。运气不好时选票仍会被瓜分，那就重新抽一次。",
        ],
        claims: [
          all({ is: "asks", who: N5 }, { is: "roles", role: "follower", count: 4, term: 1 }),
          { is: "leads", who: N5, term: 1 },
          never({ is: "roles", role: "candidate", count: 2 }),
        ],
        ...RING_ALONE,
        pace: [{ to: { is: "leads", who: N5 }, seconds: 9 }],
        until: 0.24,
      },
    ],
  },
};
