/** The slider on etcd's shortest lease: the TTL that it grants, and the TTL that outlasts a leader change. */
import { present } from "../../base/assert.ts";
import { SECOND } from "../../base/units.ts";
import { A, doing, labOf, LONG, seconds, who } from "../../labs/cases/parts.ts";
import { never, type SceneClaim } from "../claims.ts";
import { all, type Fact, firstAt, not, programAt } from "../facts.ts";
import { HAS_LEADER, LEADER_STOPPED } from "../scripts/facts.ts";
import { believes, expired, holds, labPlot, wrote } from "../scripts/locks/parts.ts";
import { type Slider, LUCKY, range, timeOf } from "./slider.ts";

/** As in etcd's Go client, which also gives a lease up when no renewal is answered within its TTL. */
const RENEWALS_PER_TTL = 3;
/** In seconds, unless the vote splits: twice the election timeout. */
const FAILOVER_MAX = 2;
/** The crash can cost one renewal. The next is the last before the deadline, so it must find a leader. */
const SAFE_TTL = FAILOVER_MAX * RENEWALS_PER_TTL;
/** With this seed, the election takes about 1.6 s. */
const SEED = 7;
const GAVE_UP: Fact = all(wrote(A), not(believes(A)));

export const SHORTEST_LEASE: Slider = {
  name: "shortest-lease",
  story: "lease-and-leader",
  question: ["How short can a lease be?", "租约最短可以多短？"],
  values: range(1, 8),
  initial: 1,
  tones: { 1: "bad", 3: "warn", 6: "good" },
  unit: "s",
  speed: 1,
  show: "lock",
  failure: GAVE_UP,
  label: (value) => [`A asks for a lease of ${value} s`, `A 申请 ${value} 秒的租约`],
  plot(value, phase = 0.9) {
    const interval = value / RENEWALS_PER_TTL;
    const renewal = { beatFirst: seconds(interval), beatEvery: seconds(interval), ownDeadline: true };
    const lab = labOf("etcd-fair", "mended", [who(0), who(0.5)], { ...LONG, ...renewal, ttl: seconds(value) });
    const crashAt = (Math.ceil(1 / interval) + phase) * interval;
    const plot = labPlot(lab, 12, [doing(crashAt, { do: "to-leader", type: "crash" })]);
    return { ...plot, spec: { ...plot.spec, seed: SEED } };
  },
  outcome(replay, value) {
    const crashed = timeOf(LEADER_STOPPED, replay);
    const elected = timeOf(HAS_LEADER, replay, crashed);
    const granted = Math.round(present(programAt(replay, A, crashed - 1)?.lease, "A's lease").span / SECOND);
    const gaveUp = firstAt(GAVE_UP, replay, crashed);
    const claims: SceneClaim[] = [{ is: "lease", who: A, seconds: granted }, LEADER_STOPPED];
    if (granted > value)
      return {
        tone: "bad",
        tag: "below-minimum",
        verdict: ["Below the minimum", "低于下限"],
        text: [
          `etcd grants ${granted} s instead. Its minimum is 1.5 times the election timeout of 1 s, rounded up.`,
          `etcd 实际授予 ${granted} 秒。下限是选举超时（1 秒）的 1.5 倍，再向上取整。`,
        ],
        claims,
        at: timeOf({ is: "renewed", who: A }, replay, SECOND),
      };
    if (gaveUp !== null)
      return {
        tone: "bad",
        verdict: ["A gives up", "A 放弃了锁"],
        text: [
          `The leader crashes. The lease survives, but no renewal is answered in time. Ask for ${SAFE_TTL} s or more.`,
          `领导者宕机了。租约还在，但续约都没有及时得到答复。应至少申请 ${SAFE_TTL} 秒。`,
        ],
        claims: [...claims, all(GAVE_UP, holds(A))],
        at: gaveUp,
      };
    const kept = { claims: [...claims, never(GAVE_UP), never(expired(A))], at: elected };
    if (granted < SAFE_TTL)
      return {
        ...kept,
        ...LUCKY,
        text: [
          `A renews in time, but an election of ${FAILOVER_MAX} s can cost it two renewals in a row. Ask for ${SAFE_TTL} s or more.`,
          `这次续约赶上了。但 ${FAILOVER_MAX} 秒的选举可能让续约连续失败两次。应至少申请 ${SAFE_TTL} 秒。`,
        ],
      };
    return {
      ...kept,
      tone: "good",
      verdict: ["A carries on", "A 继续工作"],
      text: [
        `A renews three times per ${granted} s. A leader change costs it at most one renewal, unless the vote splits.`,
        `A 每 ${granted} 秒续约三次。只要选票不被瓜分，更换领导者最多让一次续约失败。`,
      ],
    };
  },
};
