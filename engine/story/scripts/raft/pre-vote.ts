/** PreVote: a server checks that it could win an election before it increments its term (thesis §9.6). */
import { N1, N3 } from "../../../run/cases/case.ts";
import { caseNamed } from "../../cases.ts";
import { always, never } from "../../claims.ts";
import { all, any } from "../../facts.ts";
import type { ScriptedStory } from "../../story.ts";
import { CONNECTED, isolated, leads, QUORUM, runs } from "../facts.ts";
import { IN_PICTURE, RING_ALONE } from "./parts.ts";

export const PRE_VOTE: ScriptedStory = {
  ...caseNamed("rejoining-member"),
  endsAt: 1.7,
  id: "pre-vote",
  ...IN_PICTURE,
  script: {
    category: "raft",
    title: ["A server rejoins,\nand disrupts.", "归来的服务器\n打断了领导者。"],
    titleClaims: [isolated(N3), all(CONNECTED, { is: "follows", who: N1, term: 7 })],
    topic: ["PreVote", "预投票（PreVote）"],
    poster: 1.3,
    speed: 0.05,
    scenes: [
      {
        when: 0.3,
        title: ["n3 is isolated.", "n3 被隔离了。"],
        text: [
          "n1 leads term 1, and with n2 it has a quorum. n3 hears no heartbeats. It cannot tell that from a dead leader.",
          "n1 是任期 1 的领导者，加上 n2 就是多数派。n3 收不到心跳，它分不清是网络断了还是领导者宕机了。",
        ],
        claims: [
          always({ is: "leads", who: N1, term: 1 }),
          always({ is: "reaches", who: N1, count: 2 }),
          always(isolated(N3)),
        ],
        ...RING_ALONE,
        still: 0.312, // one heartbeat is about to be lost
        names: ["heartbeats"],
      },
      {
        when: { is: "asks", who: N3 },
        title: ["It starts one election after another.", "它一次又一次地发起选举。"],
        text: [
          "Nobody hears it, so it never wins. But each try raises its term: 2, 3, 4, 5, 6.",
          "没人听得到，它自然赢不了。但每试一次，任期就加一：2、3、4、5、6。",
        ],
        claims: [
          { is: "asks", who: N3, term: 2 },
          { is: "asks", who: N3, term: 6 },
          always(isolated(N3)),
          never(leads(N3)),
        ],
        ...RING_ALONE,
        still: 1.3,
      },
      {
        when: { is: "connected" },
        title: ["It comes back with term 7.", "它带着任期 7 回来了。"],
        text: [
          "Raft has a strict rule: a server that sees a higher term adopts it, and becomes a follower.",
          "Raft 有一条硬规则：谁看到更高的任期，就采用这个任期，并变成跟随者。",
        ],
        claims: [{ is: "asks", who: N3, term: 7 }, { is: "follows", who: N1, term: 7 }, always(CONNECTED)],
        ...RING_ALONE,
        pace: [{ from: { is: "asks", who: N3, term: 7 }, to: { is: "follows", who: N1 }, seconds: 6 }],
      },
      {
        when: { is: "follows", who: N1 },
        title: ["A healthy leader steps down.", "好好的领导者退位了。"],
        text: [
          "Nothing was wrong with n1, and yet n3 leads now. No data is lost, but nobody could write during the election.",
          "n1 没有任何问题，现在却换成 n3 领导。数据没有丢，但选举期间谁也写不了。",
        ],
        claims: [{ is: "leaderless" }, { is: "leads", who: N3, term: 7 }, always(runs(N1)), always(QUORUM)],
        ...RING_ALONE,
        pace: [{ to: { is: "leads", who: N3 }, seconds: 6 }],
      },
      {
        chapter: {
          label: ["Replay with PreVote", "打开预投票，再来一次"],
          topic: ["etcd’s default since 3.5", "etcd 从 3.5 起默认开启"],
          heading: ["Ask before\nyou disturb.", "先问一声，\n再发起选举。"],
          headingClaims: [],
        },
        branch: "kept",
        when: 0.45,
        title: ["n3 asks first: “Would you vote?”", "n3 先问一句：“会投我吗？”"],
        text: [
          "This pre-vote changes no term. Only if a majority said yes would it begin a real election. Nobody answers, so it stays in term 1.",
          "这次试探不改变任期。只有多数派答应了，它才会正式发起选举。没人回答，所以它停留在任期 1。",
        ],
        claims: [
          all(
            { is: "roles", role: "pre-candidate", count: 1, term: 1 },
            { is: "asks", who: N3 },
            { is: "reaches", who: N3, count: 1 },
          ),
          always(isolated(N3)),
          always(any({ is: "asks", who: N3, term: 1 }, { is: "follows", who: N3, term: 1 })),
        ],
        ...RING_ALONE,
        pace: [{ from: { is: "asks", who: N3 }, to: 0.552, seconds: 2.5 }],
      },
      {
        when: { is: "connected" },
        title: ["It comes back, and just follows.", "它回来了，安静地跟随。"],
        text: [
          "One heartbeat tells it who leads. n1 never stopped leading term 1.",
          "一次心跳就让它知道谁是领导者。n1 一直是任期 1 的领导者。",
        ],
        claims: [{ is: "follows", who: N3, term: 1 }, always({ is: "leads", who: N1, term: 1 })],
        ...RING_ALONE,
        still: 1.587, // the next heartbeat is on its way
        names: ["heartbeats"],
        until: 1.65,
      },
    ],
  },
};
