/** The slider on etcd's shortest lease: the TTL that it grants, and the TTL that outlasts a leader change. */
import { present } from "../../base/assert.ts";
import { SECOND } from "../../base/units.ts";
import { A, doing, labOf, LONG, seconds, who } from "../../labs/stories/parts.ts";
import { never, type SceneClaim } from "../claims.ts";
import { all, type Fact, firstAt, not, programAt } from "../facts.ts";
import { HAS_LEADER, LEADER_STOPPED } from "../scripts/facts.ts";
import { believes, expired, holds, labPlot, wrote } from "../scripts/locks/parts.ts";
import { type Control, LUCKY, range, timeOf } from "./control.ts";

/** As in etcd's Go client, which also gives a lease up when no renewal is answered within its TTL. */
const RENEWALS_PER_TTL = 3;
/** In seconds: up to 2 until a follower times out, and up to 1 until a waiting renewal looks for the leader again. */
const FAILOVER_MAX = 3;
/** Two thirds of the TTL are left when a renewal is due, and they must outlast the failover. */
const SAFE_TTL = Math.ceil(FAILOVER_MAX / (1 - 1 / RENEWALS_PER_TTL));
/** With this seed, the election takes about 1.6 s. */
const SEED = 7;
const GAVE_UP: Fact = all(wrote(A), not(believes(A)));

export const SHORTEST_LEASE: Control = {
  name: "shortest-lease",
  story: "lease-and-leader",
  question: ["How short can a lease be?", "租约最短可以多短？"],
  values: range(1, 8),
  initial: 1,
  unit: "s",
  speed: 1,
  show: "lock",
  failure: GAVE_UP,
  label: (value) => [`A asks for ${value} s, then the leader crashes`, `A 申请 ${value} 秒的租约，随后领导者宕机`],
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
          `etcd keeps the ${granted} s lease, but answers no renewal in time, so A must stop. Ask for ${SAFE_TTL} s or more.`,
          `etcd 保留了 ${granted} 秒的租约，却没能及时答复续约，A 只好停下。应至少申请 ${SAFE_TTL} 秒。`,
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
          `This renewal is in time. An election can hold one up for ${FAILOVER_MAX} s, so ask for ${SAFE_TTL} s or more.`,
          `这次续约赶上了。但选举可能让续约耽搁 ${FAILOVER_MAX} 秒，所以应至少申请 ${SAFE_TTL} 秒。`,
        ],
      };
    return {
      ...kept,
      tone: "good",
      verdict: ["A carries on", "A 继续工作"],
      text: [
        `A renews after a third of its ${granted} s lease. The rest outlasts an election, unless the vote splits.`,
        `${granted} 秒的租约过去三分之一时 A 就续约。只要选票不被瓜分，余下的时间足够完成选举。`,
      ],
    };
  },
};
