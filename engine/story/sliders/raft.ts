/** Sliders on Raft: crashed members against the quorum, and the range of the election timeout. */
import { present } from "../../base/assert.ts";
import { MS } from "../../base/units.ts";
import type { TimerRule } from "../../raft/timer-rule.ts";
import { ALL_SYSTEMS } from "../../run/systems.ts";
import { cluster, crash, N1, N2, N3, N4, N5, write } from "../../run/cases/case.ts";
import { stepsOf } from "../cases.ts";
import { never } from "../claims.ts";
import { all, firstAt } from "../facts.ts";
import { runFailover, TIMEOUT_MIN_MS } from "../failover.ts";
import { DOWNTIME_MAX_MS, medianTrial, TRIALS } from "../failover-limits.ts";
import { confirmed, copies, down, HAS_LEADER } from "../scripts/facts.ts";
import { IN_PICTURE, RING_ALONE } from "../scripts/raft/parts.ts";
import type { Downtime, Downtimes } from "../story.ts";
import { type Slider, type SliderOutcome, range } from "./slider.ts";

export const CRASHES: Slider = {
  name: "crashes",
  story: "minority",
  question: ["How many members can crash?", "最多可以宕机几台？"],
  values: range(0, 4),
  initial: 2,
  tones: { 0: "good", 3: "bad" },
  unit: "",
  speed: 0.05,
  show: "stack",
  from: 0.38,
  label: (value) => [`${value} of 5 members ${value === 1 ? "has" : "have"} crashed`, `5 台中有 ${value} 台宕机`],
  // With this seed, n5 leads.
  plot: (value) => ({
    ...IN_PICTURE,
    spec: cluster(7, { members: 5 }),
    startsAt: 0,
    steps: stepsOf([...[N1, N2, N3, N4].slice(0, value).map((id) => crash(400, id)), write(410, "a", N5)]),
    endsAt: 0.9,
  }),
  outcome(replay, value) {
    const stored = copies("a", 5 - value);
    const committed = firstAt(confirmed("a"), replay, 0);
    if (committed !== null)
      return {
        tone: "good",
        verdict: ["The write commits", "写入被提交"],
        text: [
          `${5 - value} members store “a”. A quorum is 3 of 5, so the client gets an OK.`,
          `有 ${5 - value} 台存下了“a”。多数派是 5 台中的 3 台，所以客户端收到成功的回复。`,
        ],
        claims: [all(stored, confirmed("a"))],
        at: committed + 10 * MS,
      };
    return {
      tone: "bad",
      verdict: ["Nothing commits", "无法提交"],
      text: [
        `“a” reaches only ${5 - value} of 5 logs. A quorum is 3, so the client never gets an OK.`,
        `5 份日志中只有 ${5 - value} 份有“a”。多数派需要 3 台，所以客户端收不到成功的回复。`,
      ],
      claims: [stored, never(confirmed("a")), never({ is: "committed", who: N5, entry: "a" })],
      at: 480 * MS,
    };
  },
};

const measured = new Map<number, Downtimes>();

function downtimesAt(timeoutMaxMs: number): Downtimes {
  const under = (rule: TimerRule): Downtime[] =>
    range(0, TRIALS - 1).map((trial) => runFailover(ALL_SYSTEMS, timeoutMaxMs, rule, trial).downtime);
  const downtimes = measured.get(timeoutMaxMs) ?? { paper: under("paper"), etcd: under("etcd") };
  measured.set(timeoutMaxMs, downtimes);
  return downtimes;
}

export const ELECTION_TIMEOUT: Slider = {
  name: "election-timeout",
  story: "split-vote",
  question: ["Why is the election timeout random?", "选举超时为什么是随机的？"],
  values: [150, 151, 155, 175, 200, 300],
  initial: 200,
  tones: { 150: "bad", 155: "good" },
  unit: "ms",
  speed: 0.1,
  ...RING_ALONE,
  from: 0.25,
  measure: downtimesAt,
  label: (value) =>
    value === TIMEOUT_MIN_MS
      ? [`Election timeout: always ${value} ms`, `选举超时：固定为 ${value} 毫秒`]
      : [`Election timeout: ${TIMEOUT_MIN_MS} to ${value} ms`, `选举超时：${TIMEOUT_MIN_MS} 到 ${value} 毫秒`],
  plot: (value) => runFailover(ALL_SYSTEMS, value, "paper", medianTrial(downtimesAt(value).paper)).plot,
  outcome(replay, value) {
    const crashed = present(firstAt(down(N1), replay, 0), "the crash");
    // The sentence is about all trials, so it claims of the one on screen only what each of them has.
    return {
      ...distributionOf(downtimesAt(value)),
      claims: [down(N1)],
      at: firstAt(HAS_LEADER, replay, crashed) ?? replay.endsAt - 1,
    };
  },
};

function distributionOf({ paper, etcd }: Downtimes): Pick<SliderOutcome, "tone" | "verdict" | "text"> {
  const stuck = (downtimes: readonly Downtime[]): number => downtimes.filter((one) => one === null).length;
  const slowest = (downtimes: readonly Downtime[]): string =>
    Math.max(...downtimes.filter((one) => one !== null)).toLocaleString("en");
  const limit = DOWNTIME_MAX_MS / 1_000;
  if (stuck(paper) + stuck(etcd) > 0)
    return {
      tone: "bad",
      verdict: ["Votes keep splitting", "选票一再被瓜分"],
      text: [
        `${stuck(paper)} of ${TRIALS} runs have no leader after ${limit} s with the paper’s rule, and ${stuck(etcd)} with etcd’s.`,
        `按论文的规则，${TRIALS} 次中有 ${stuck(paper)} 次在 ${limit} 秒后仍没有领导者；按 etcd 的规则有 ${stuck(etcd)} 次。`,
      ],
    };
  return {
    tone: "good",
    verdict: ["Always a leader", "每次都选出领导者"],
    text: [
      `The slowest failover takes ${slowest(paper)} ms with the paper’s rule, and ${slowest(etcd)} ms with etcd’s.`,
      `按论文的规则，最慢的一次故障转移耗时 ${slowest(paper)} 毫秒；按 etcd 的规则为 ${slowest(etcd)} 毫秒。`,
    ],
  };
}
