/** The three roles, and the first election from term 0 (§5.1, §5.2). */
import { cluster, N5 } from "../../../run/cases/case.ts";
import { always, never } from "../../claims.ts";
import { all } from "../../facts.ts";
import type { ScriptedStory } from "../../story.ts";
import { leads } from "../facts.ts";
import { IN_PICTURE, RING_ALONE } from "./parts.ts";

/** The tally would say how many votes are needed, which the reader is about to be asked. */
const BEFORE_MAJORITY = { ...RING_ALONE, hides: ["logs", "majority"] } as const;

export const FIRST_ELECTION: ScriptedStory = {
  id: "first-election",
  spec: cluster(1, { members: 5, timing: "wide" }),
  startsAt: 0,
  steps: [],
  endsAt: 0.4,
  branches: {},
  ...IN_PICTURE,
  script: {
    category: "raft",
    title: ["Nobody leads yet.", "还没有领导者。"],
    titleClaims: [],
    topic: ["Leader election and roles", "领导者选举与三种角色"],
    poster: 0.14,
    speed: 0.02,
    scenes: [
      {
        when: 0,
        title: ["Five servers, all followers.", "五台服务器，都是跟随者。"],
        text: [
          "They must agree on every write, so they elect a leader. Elections are numbered by terms, and this is term 0.",
          "每次写入它们都要达成一致，所以得有一台来领导。没有谁被事先指定。选举按任期计数，现在是任期 0。",
        ],
        claims: [always({ is: "roles", role: "follower", count: 5, term: 0 })],
        ...RING_ALONE,
      },
      {
        when: 0.05,
        title: ["Each waits for a random time.", "各自随机等一段时间。"],
        text: [
          "The ring around a server is its election timeout, drawn between 100 and 500 ms. With no leader, all five run down.",
          "服务器的外圈是它的计时器，时长在 100 到 500 毫秒之间随机选取。没有领导者发话，五个计时器都在往下走。",
        ],
        claims: [always({ is: "timers", fromMs: 100, toMs: 500 }), always({ is: "roles", role: "follower", count: 5 })],
        ...RING_ALONE,
        names: ["timeouts"],
      },
      {
        when: { is: "asks", who: N5 },
        title: ["n5 becomes a candidate.", "n5 成为候选者。"],
        text: [
          "Its timer fired first. It begins term 1, votes for itself, and asks the other four for their votes.",
          "它的计时器最先到期。它开启任期 1，先投自己一票，再向另外四台拉票。",
        ],
        claims: [
          all({ is: "roles", role: "candidate", count: 1, term: 1 }, { is: "votes", who: N5, count: 1 }),
          { is: "sent", kind: "vote-request", from: N5 },
        ],
        ...BEFORE_MAJORITY,
        still: 0.1385, // the requests are on their way
        pace: [{ to: { is: "sent", kind: "vote-granted" }, seconds: 9 }],
      },
      {
        when: { is: "sent", kind: "vote-granted" },
        title: ["Each server has one vote per term.", "每个任期，每台只有一票。"],
        text: [
          "n5 is the first to ask, so they say yes. Each writes its vote to disk before it answers: even a crash cannot make it vote twice.",
          "n5 最先来问，所以大家都同意。回复之前，每台都先把这一票写入磁盘：就算宕机重启，也不会再投一次。",
        ],
        claims: [
          { is: "roles", role: "follower", count: 4, term: 1 },
          { is: "votes", who: N5, count: 2 },
        ],
        ...BEFORE_MAJORITY,
        pace: [{ to: { is: "leads", who: N5 }, seconds: 11 }],
      },
      {
        when: { is: "leads", who: N5 },
        ask: {
          question: ["How many votes does n5 need to lead?", "n5 需要几票才能当选？"],
          choices: [
            {
              label: ["Three", "三票"],
              fact: { is: "elected", votes: 3 },
              why: ["The other two votes cannot elect anybody else.", "剩下的两票选不出别人。"],
            },
            { label: ["Four", "四票"], fact: { is: "elected", votes: 4 } },
            { label: ["All five", "全部五票"], fact: { is: "elected", votes: 5 } },
          ],
        },
        title: ["Three of five make it the leader.", "五票得三票，当选领导者。"],
        text: [
          "That is a majority, or quorum, so n5 does not wait for the rest. Only two votes are left, so nobody else can win this term.",
          "三票就是多数派，n5 不必再等。剩下的只有两票，这个任期不可能再有别人当选。",
        ],
        claims: [{ is: "elected", votes: 3 }, always({ is: "roles", role: "leader", count: 1, term: 1 })],
        ...RING_ALONE,
      },
      {
        when: 0.2,
        title: ["Heartbeats prevent new elections.", "心跳阻止新的选举。"],
        text: [
          "The leader sends them regularly. Each resets a follower’s election timer, so it never fires.",
          "领导者不停地发送心跳。每收到一次，跟随者的计时器就会重置。只要心跳不断，就不会有新的选举。",
        ],
        claims: [
          all({ is: "sent", kind: "heartbeat", from: N5 }, { is: "roles", role: "follower", count: 4, term: 1 }),
          always(leads(N5)),
          never({ is: "asks" }),
        ],
        ...RING_ALONE,
        still: 0.2015, // the heartbeats are on their way
        names: ["heartbeats"],
        until: 0.36,
      },
    ],
    cases: {
      "second-vote": ["A server that forgets its vote", "忘了自己投过票的服务器"],
    },
  },
};
