/** Sliders on leases: the length of a pause, of the renewal interval, of the TTL and of the work. */
import { type Micros, MS, SECOND } from "../../base/units.ts";
import type { LockParams } from "../../labs/program.ts";
import { A, at, B, before, labOf, LONG, seconds, who } from "../../labs/cases/parts.ts";
import { always, never } from "../claims.ts";
import { all, firstAt, not, programAt, secondsLeft } from "../facts.ts";
import type { Replay } from "../replay.ts";
import { down, paused, runs } from "../scripts/facts.ts";
import {
  believes,
  expired,
  holds,
  labPlot,
  NEVER_TWO,
  NO_LOST_UPDATE,
  OVERLAP,
  wronglyBelieves,
  wrote,
} from "../scripts/locks/parts.ts";
import { type Slider, LUCKY, range, timeOf } from "./slider.ts";

const etcdLab = (params: Partial<LockParams>, ofA: Partial<LockParams> = {}) =>
  labOf("etcd-fair", "mended", [who(0, ofA), who(0.5)], { ...LONG, ...params });

const resumedAt = (replay: Replay): Micros => timeOf(runs(A), replay, timeOf(paused(A), replay));
const leftAt = (replay: Replay, time: Micros): number => secondsLeft(programAt(replay, A, time)?.lease ?? null, time);
/** One decimal, so that a margin of less than a second does not read as none. */
const gap = (from: Micros, to: Micros): string => String(Math.round((to - from) / (100 * MS)) / 10);

/** A pause can begin just before a renewal is due, when the lease has already run for a whole interval. */
const isSafe = ({ pause, interval, ttl }: Readonly<Record<"pause" | "interval" | "ttl", number>>): boolean =>
  pause + interval < ttl;

/** When A reaches its write, to the millisecond. */
const PAUSED_AT = 1.175;

export const PAUSE: Slider = {
  name: "pause",
  story: "pause-open-write",
  question: ["How long a pause is too long?", "停顿多久才算太久？"],
  values: range(1, 24),
  initial: 18,
  tones: { 1: "good", 10: "warn", 16: "bad" },
  unit: "s",
  speed: 3,
  show: "lock",
  timeOf: (value) => PAUSED_AT + value,
  label: (value) => [`A is paused for ${value} s`, `A 停顿 ${value} 秒`],
  failure: expired(A),
  // In the picture, A renews its lease of 15 s just before the pause. B writes as soon as it has the lock.
  plot(value, phase) {
    const from = phase === undefined ? PAUSED_AT : 1 + phase * 5;
    const pause = phase === undefined ? before("write", A, 1, "pause") : at(from, { type: "pause", process: A });
    return labPlot(
      etcdLab({ ttl: 15 * SECOND, beatFirst: 1 * SECOND, beatEvery: 5 * SECOND }, { writes: [seconds(1.1)] }),
      26,
      [pause, at(from + value, { type: "resume", process: A })],
    );
  },
  outcome(replay, value) {
    const [resumed, expiry] = [resumedAt(replay), firstAt(expired(A), replay, 0)];
    const lost = firstAt({ is: "lost-update" }, replay, 0);
    if (lost !== null && expiry !== null)
      return {
        tone: "bad",
        verdict: ["B’s update is lost", "B 的更新丢失"],
        text: [
          `A resumes ${gap(expiry, resumed)} s after its 15 s lease expired, and overwrites the file.`,
          `A 的 15 秒租约过期 ${gap(expiry, resumed)} 秒后，A 才恢复运行，并覆盖了文件。`,
        ],
        claims: [
          { is: "lease", who: A, seconds: 15 },
          all(paused(A), expired(A), wrote(B)),
          all(wrote(A), { is: "lost-update" }),
        ],
        at: resumed - 1,
      };
    if (expiry !== null && expiry <= resumed)
      return {
        tone: "warn",
        tag: "near-miss",
        verdict: ["A near miss", "侥幸躲过"],
        text: [
          "A’s lease has expired, but its write happens to arrive before B’s. Only a pause under 10 s is safe.",
          "A 的租约已经过期，它的写入只是碰巧比 B 的先到。停顿短于 10 秒才安全。",
        ],
        claims: [all(paused(A), expired(A)), all(wrote(A), holds(B)), wrote(B), NO_LOST_UPDATE],
        at: resumed - 1,
      };
    const kept = {
      claims: [{ is: "lease", who: A, seconds: 15 }, all(wrote(A), holds(A)), NO_LOST_UPDATE],
      at: resumed - 1,
    } as const;
    if (!isSafe({ pause: value, interval: 5, ttl: 15 }))
      return {
        ...kept,
        ...LUCKY,
        text: [
          "A had just renewed its 15 s lease. It renews every 5 s, so only a pause under 10 s is safe.",
          "A 恰好刚为 15 秒的租约续过约。它每 5 秒续约一次，所以停顿短于 10 秒才安全。",
        ],
      };
    return {
      ...kept,
      tone: "good",
      verdict: ["Nothing is lost", "没有丢失更新"],
      text: [
        "The pause plus the renewal interval of 5 s is under the TTL of 15 s, so A resumes in time.",
        "停顿加上 5 秒的续约间隔，仍小于 15 秒的 TTL，所以 A 总能及时恢复。",
      ],
    };
  },
};

export const RENEWAL: Slider = {
  name: "renewal",
  story: "lease",
  question: ["How often should a client renew?", "应该多久续约一次？"],
  values: range(1, 9),
  initial: 7,
  tones: { 1: "good", 6: "warn", 7: "bad" },
  unit: "s",
  speed: 2,
  show: "lock",
  label: (value) => [`A renews its 10 s lease every ${value} s`, `A 每 ${value} 秒为 10 秒的租约续约`],
  failure: expired(A),
  // In the picture, the pause comes 0.1 s before the first renewal is due.
  plot(value, phase) {
    const from = phase === undefined ? value - 0.1 : value * (1 + phase);
    const lab = etcdLab({ ttl: 10 * SECOND, beatFirst: seconds(value), beatEvery: seconds(value) });
    return labPlot(lab, Math.max(15, from + 6), [
      at(from, { type: "pause", process: A }),
      at(from + 4, { type: "resume", process: A }),
    ]);
  },
  outcome(replay, value) {
    const resumed = resumedAt(replay);
    if (firstAt(expired(A), replay, 0) !== null)
      return {
        tone: "bad",
        verdict: ["A loses the lock", "A 丢了锁"],
        text: [
          "A is paused for 4 s just before a renewal is due. Its lease expires, and B takes over.",
          "续约前的一次 4 秒停顿让租约过期，B 接手了锁。",
        ],
        claims: [paused(A), expired(A), holds(B)],
        at: Math.max(resumed - 1, timeOf(believes(B), replay)),
      };
    const kept = {
      claims: [paused(A), { is: "renewed", who: A }, never(expired(A)), NEVER_TWO],
      at: resumed - 1,
    } as const;
    if (!isSafe({ pause: 4, interval: value, ttl: 10 }))
      return {
        ...kept,
        ...LUCKY,
        text: [
          "A is paused for 4 s, and renews with no time to spare. Only an interval under 6 s is safe.",
          "A 停顿 4 秒后勉强赶上续约，毫无余量。续约间隔短于 6 秒才安全。",
        ],
      };
    return {
      ...kept,
      tone: "good",
      verdict: ["The lease survives", "租约保住了"],
      text: [
        "A is paused for 4 s. The pause plus the renewal interval is under the TTL, so A renews in time.",
        "A 停顿了 4 秒。停顿加上续约间隔仍小于 TTL，所以续约总能及时送达。",
      ],
    };
  },
};

export const TTL: Slider = {
  name: "ttl",
  story: "lease",
  question: ["How long should the TTL be?", "TTL 应该设多长？"],
  values: range(2, 14),
  initial: 10,
  tones: { 2: "bad", 6: "good" },
  unit: "s",
  speed: 3,
  show: "lock",
  label: (value) => [`The lease lasts ${value} s`, `租约为 ${value} 秒`],
  failure: all(expired(A), not(down(A))),
  plot: (value, phase = 0.5) =>
    labPlot(etcdLab({ ttl: seconds(value), beatFirst: SECOND, beatEvery: SECOND }), 24, [
      at(1 + phase, { type: "pause", process: A }),
      at(5.5 + phase, { type: "resume", process: A }),
      at(8, { type: "crash", process: A }),
    ]),
  outcome(replay) {
    const [crashed, takenOver] = [timeOf(down(A), replay), timeOf(believes(B), replay)];
    if (takenOver < crashed)
      return {
        tone: "bad",
        verdict: ["The pause costs A the lock", "一次停顿就丢锁"],
        text: [
          "A renews every second and is paused for 4.5 s, so only a TTL over 5.5 s is safe. B takes over.",
          "A 每秒续约一次，又停顿了 4.5 秒，所以 TTL 大于 5.5 秒才安全。B 接手了锁。",
        ],
        claims: [paused(A), all(expired(A), not(down(A)), believes(B))],
        at: takenOver,
      };
    const [waited, left] = [Math.round((takenOver - crashed) / SECOND), leftAt(replay, crashed)];
    return {
      tone: "good",
      verdict: ["The lock survives the pause", "停顿不会丢锁"],
      text: [
        `A’s lease outlasts a pause of 4.5 s. The price comes when A crashes: nobody works for ${waited} s.`,
        `A 停顿 4.5 秒后仍持有锁。代价出现在 A 宕机时：有 ${waited} 秒没有客户端执行业务。`,
      ],
      claims: [
        paused(A),
        all(down(A), { is: "left", who: A, seconds: left }),
        { is: "idled", seconds: waited },
        NEVER_TWO,
      ],
      at: crashed,
    };
  },
};

export const WORK: Slider = {
  name: "work",
  story: "redis-lock",
  question: ["What if the work outlasts the TTL?", "如果执行业务的时间超过 TTL 呢？"],
  values: range(1, 16),
  initial: 13,
  tones: { 1: "good", 10: "warn", 11: "bad" },
  unit: "s",
  speed: 2,
  show: "lock",
  timeOf: (value) => value,
  label: (value) => [`A works for ${value} s`, `A 工作 ${value} 秒`],
  failure: wronglyBelieves(A),
  plot: (value, phase = 0) =>
    labPlot(
      labOf(
        "redis-token",
        "published",
        [who(0, { work: seconds(value) }), who(0.5 + phase * 0.2)],
        { work: 9 * SECOND, ttl: 10 * SECOND, beatFirst: null, retry: 200 * MS },
        { servers: 1 },
      ),
      17,
    ),
  outcome(replay) {
    const [finished, overlap] = [
      timeOf(not(believes(A)), replay, timeOf(believes(A), replay)),
      firstAt(OVERLAP, replay, 0),
    ];
    if (overlap !== null)
      return {
        tone: "bad",
        verdict: ["Both work at once", "两个客户端同时工作"],
        text: [
          `A’s key expires after 10 s and is not renewed. B gets the lock, and they overlap for ${gap(overlap, finished)} s.`,
          `A 的键 10 秒后过期，且没有续约。B 拿到锁，两者重叠了 ${gap(overlap, finished)} 秒。`,
        ],
        claims: [{ is: "lease", who: A, seconds: 10 }, all(OVERLAP, holds(B)), always(runs(A))],
        at: finished - 1,
      };
    if (firstAt(wronglyBelieves(A), replay, 0) !== null)
      return {
        ...LUCKY,
        text: [
          "A’s key expires just before A finishes, between two of B’s attempts. Only work under 10 s is safe.",
          "A 还差一点干完时键就过期了，只是 B 恰好没在这时重试。工作短于 10 秒才安全。",
        ],
        claims: [{ is: "lease", who: A, seconds: 10 }, wronglyBelieves(A), NEVER_TWO],
        at: finished - 1,
      };
    return {
      tone: "good",
      verdict: ["They take turns", "轮流工作"],
      text: [
        "A finishes before B gets the lock. A’s key has a TTL of 10 s.",
        "A 干完之后 B 才拿到锁。A 的键的 TTL 是 10 秒。",
      ],
      claims: [{ is: "lease", who: A, seconds: 10 }, believes(B), never(wronglyBelieves(A)), NEVER_TWO],
      at: finished - 1,
    };
  },
};
