/** Latency spikes depose a healthy leader. Longer timers prevent that, and make a real failover slower. */
import { MS } from "../../../base/units.ts";
import { N1, N2 } from "../../../run/cases/case.ts";
import { always } from "../../claims.ts";
import { all, type Fact, not } from "../../facts.ts";
import type { ScriptedStory } from "../../story.ts";
import { CONNECTED, down, HAS_LEADER, LEADERLESS, leads } from "../facts.ts";
import {
  cost,
  cureChapter,
  FIGURE,
  figureScene,
  incidentPlot,
  MEMBERS,
  STAGING,
  STALLED,
  USUAL,
  withCure,
} from "./parts.ts";

const SPIKE = { ...USUAL.network, latencyMin: 1_500 * MS, latencyMax: 1_510 * MS };
const commands = [1, 11, 21, 31].flatMap(
  (at) =>
    [
      [at, { type: "network", quality: SPIKE }],
      [at + 3, { type: "network", quality: USUAL.network }],
    ] as const,
);
const TUNED = { config: { timers: { heartbeatMs: 500, electionMs: 5_000 } }, faultAt: 10_400 * MS };

const RUNS = withCure({ commands, endsAt: 44 }, { ...TUNED, commands, endsAt: 44 }, [
  "Cure: Lengthen the timers",
  "对策：加长定时器",
]);
const CRASH = incidentPlot({ ...TUNED, commands: [[1, { type: "crash", process: N2 }]], endsAt: 12 });

const SLOW: Fact = { is: "latency", seconds: 1.5 };
const ALL_UP: Fact = { is: "voters", count: 3, up: 3 };

export const LATENCY_SPIKES: ScriptedStory = {
  ...RUNS,
  reruns: { ...RUNS.reruns, crash: CRASH },
  id: "latency-spikes",
  script: {
    category: "running",
    title: ["The network\nslows down in bursts.", "网络\n一阵阵地变慢。"],
    titleClaims: [SLOW],
    topic: ["Latency spikes", "延迟尖峰"],
    poster: 1.8,
    speed: 1,
    staging: STAGING,
    scenes: [
      {
        when: 0.5,
        title: ["Messages suddenly take 1.5 s.", "消息突然要走 1.5 秒。"],
        text: [
          "A client writes to the members in turn, and n2 leads. No member is down, and no message is lost.",
          "一个客户端轮流向各成员写入，n2 是领导者。没有成员宕机，也没有消息丢失。",
        ],
        claims: [SLOW, always(all(leads(N2), ALL_UP, CONNECTED))],
        ...MEMBERS,
        still: 1.3,
      },
      {
        when: 1.5,
        ask: {
          question: ["Every message still arrives. What becomes of the leader?", "每条消息都还会送达。领导者会怎样？"],
          choices: [
            { label: ["It goes on leading", "它继续领导"], fact: leads(N2) },
            {
              label: ["It steps down by itself", "它自己退位"],
              fact: all(LEADERLESS, { is: "follows", who: N2, term: 1 }),
              why: [
                "A leader resigns when no majority has answered for an election timeout.",
                "一个选举超时之内没有多数派应答，领导者就会退位。",
              ],
            },
            { label: ["A follower wins an election first", "某个跟随者先赢得选举"], fact: cost({ elections: 1 }) },
          ],
        },
        title: ["n2 steps down.", "n2 退位了。"],
        text: [
          "A heartbeat’s round trip now exceeds the election timeout, so n2 takes itself for cut off. Votes are just as late.",
          "心跳的往返时间超过了选举超时，于是 n2 以为自己被隔离了。选票同样来得太晚。",
        ],
        claims: [{ is: "follows", who: N2, term: 1 }, always(all(ALL_UP, CONNECTED))],
        ...MEMBERS,
      },
      {
        when: leads(N1),
        title: ["Each spike costs an election.", "每次尖峰都引发一次选举。"],
        text: [
          "The spike comes again and again. After 4 elections, writes have stalled for 17.5 s in all, and 112 have failed.",
          "尖峰一再出现。4 次选举之后，写入累计停滞了 17.5 秒，112 次失败。",
        ],
        claims: [cost({ elections: 4, stalledFor: 17.5, failed: 112 }), always(ALL_UP)],
        ...FIGURE,
        until: 41,
      },
      {
        ...cureChapter(
          ["Lengthen the timers", "加长定时器"],
          ["A timeout above the worst round trip", "让超时大于最慢的往返"],
        ),
        when: 0.5,
        title: ["A longer election timeout outlasts a spike.", "更长的选举超时熬过了尖峰。"],
        text: [
          "With an election timeout of 5 s, n2 keeps its place. Writes take up to 4.5 s, but none fails.",
          "选举超时是 5 秒时，n2 一直在任。写入最多要 4.5 秒，但都没有失败。",
        ],
        claims: [
          { is: "timers", fromMs: 5_000, toMs: 10_000 },
          all(SLOW, cost({ slowest: 4.5 })),
          always(all(leads(N2), cost({ failed: 0 }))),
        ],
        ...FIGURE,
        still: 33,
        until: 36,
      },
      {
        chapter: {
          label: ["Now crash the leader", "现在让领导者宕机"],
          topic: ["The price of long timers", "加长定时器的代价"],
          heading: ["What did\nthe cure cost?", "对策的\n代价是什么？"],
          headingClaims: [],
        },
        branch: "crash",
        when: 0.5,
        title: ["A real failure now takes longer to notice.", "真正的故障现在发现得更晚。"],
        text: [
          "The followers wait just as patiently for a dead leader. Writes stall for 8.2 s, so leases need longer TTLs too.",
          "对已经宕机的领导者，跟随者同样耐心地等。写入停滞了 8.2 秒，所以租约的 TTL 也要加长。",
        ],
        claims: [all(down(N2), STALLED), all(HAS_LEADER, not(STALLED), cost({ stalledFor: 8.2 }))],
        ...FIGURE,
        until: 11,
      },
      figureScene(
        RUNS,
        {
          title: ["4 elections, or none.", "4 次选举，或者一次也没有。"],
          text: [
            "With the default timers, the spikes cost 112 failed writes. With the longer ones, they only slow writes down.",
            "使用默认定时器，尖峰导致 112 次写入失败。加长之后，它们只是让写入变慢。",
          ],
        },
        cost({ elections: 4, failed: 112 }),
        cost({ isCompared: true, elections: 0, failed: 0 }),
      ),
    ],
  },
};
