/** Leader failover: the user crashes the leader, which causes an election. */
import { DEFAULT_CONFIG } from "../../../run/config.ts";
import { always } from "../../claims.ts";
import type { ScriptedStory } from "../../story.ts";
import { LEADER_STOPPED, LEADERLESS, HAS_LEADER, QUORUM } from "../facts.ts";
import { IN_PICTURE, RING_ALONE } from "./parts.ts";

export const CRASH_THE_LEADER: ScriptedStory = {
  id: "crash-the-leader",
  spec: { seed: 7, config: DEFAULT_CONFIG },
  startsAt: 0,
  steps: [],
  endsAt: 1.3,
  branches: {},
  ...IN_PICTURE,
  script: {
    category: "raft",
    title: ["What if the leader crashes?", "领导者宕机了会怎样？"],
    titleClaims: [],
    topic: ["Leader failover", "领导者故障转移"],
    poster: 0.32,
    speed: 0.05,
    scenes: [
      {
        when: 0.32,
        title: ["{leader} leads.", "{leader} 是领导者。"],
        text: [
          "It sends regular heartbeats. Each one resets a follower’s election timer, the ring around it.",
          "它不停地发送心跳。每收到一次心跳，跟随者的计时器（外圈）就会重置。",
        ],
        claims: [always(HAS_LEADER), { is: "sent", kind: "heartbeat" }],
        ...RING_ALONE,
        names: ["heartbeats"],
      },
      {
        when: 0.5,
        title: ["Stop the leader.", "让领导者停下来。"],
        text: ["Any way you like. Nothing can break.", "用什么办法都行，不会弄坏任何东西。"],
        claims: [always(HAS_LEADER)],
        ...RING_ALONE,
        turn: { until: LEADER_STOPPED, hint: ["Click {leader}.", "点击 {leader}。"], solve: "crash" },
      },
      {
        when: { is: "leaderless" },
        title: ["Who takes over?", "谁来接手？"],
        text: [
          "The followers get no warning. Heartbeats just stop, and their timers run down. Each timeout is random.",
          "没有人通知其他服务器。它们只是收不到心跳，计时器一点点走完。每个计时器的长短都是随机的。",
        ],
        claims: [always(LEADERLESS), always(QUORUM)],
        ...RING_ALONE,
        names: ["timeouts"],
        still: 0.62,
      },
      {
        when: { is: "asks" },
        title: ["One timer fires first.", "总有一个计时器先到期。"],
        text: [
          "{asker} begins a new term, a new round of voting, and asks for votes. Each server has one vote per term.",
          "{asker} 开启新的任期，向大家拉票。每个任期里，每台服务器只有一票。",
        ],
        claims: [{ is: "roles", role: "candidate", count: 1 }, always(LEADERLESS), always(QUORUM)],
        ...RING_ALONE,
        still: { is: "roles", role: "follower", count: 3, term: 2 },
        pace: [{ to: HAS_LEADER, seconds: 10 }],
      },
      {
        when: HAS_LEADER,
        title: ["Three votes of five are a quorum.", "五票中的三票就是多数派。"],
        text: [
          "{leader} leads term {term}. Two servers cannot both get three, so no term has two leaders.",
          "{leader} 成为任期 {term} 的领导者。不可能有两台同时拿到三票，所以一个任期不会有两个领导者。",
        ],
        claims: [{ is: "elected", votes: 3 }, always(HAS_LEADER)],
        ...RING_ALONE,
      },
    ],
  },
};
