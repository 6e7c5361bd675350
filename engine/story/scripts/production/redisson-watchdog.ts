/** Redisson's watchdog renews the lock, except while its process is paused or if `leaseTime` is set. */
import { redissonLab } from "../../../labs/locks/redisson/labs.ts";
import { NOT_OWNER } from "../../../labs/locks/redisson/library/settings.ts";
import { A, B, seconds, who } from "../../../labs/cases/parts.ts";
import { caseNamed } from "../../cases.ts";
import { always, never } from "../../claims.ts";
import { all, type Fact } from "../../facts.ts";
import { plotOf, type ScriptedStory } from "../../story.ts";
import {
  believes,
  called,
  expired,
  holds,
  labPlot,
  NO_LOST_UPDATE,
  wronglyBelieves,
  waits,
  wrote,
} from "../locks/parts.ts";

const RENEWED: Fact = { is: "renewed", who: A };
const SILENCED = all(believes(A), {
  is: "any",
  facts: [
    { is: "frozen", who: A },
    { is: "unreachable", who: A },
  ],
});

export const REDISSON_WATCHDOG: ScriptedStory = {
  id: "redisson-watchdog",
  ...labPlot(redissonLab("watchdog", [who(0), who(2)], { work: seconds(90) }), 45),
  branches: {},
  reruns: { leaseTime: plotOf(caseNamed("redisson-lease-time")), fenced: plotOf(caseNamed("pause-redisson-fenced")) },
  script: {
    category: "today",
    title: ["The watchdog\nthat slept", "睡着的看门狗"],
    titleClaims: [all(expired(A), believes(A))],
    topic: ["Redisson watchdog and leaseTime", "Redisson：看门狗与 leaseTime"],
    poster: 10.0153,
    speed: 1,
    staging: { subject: "clients", victim: A },
    scenes: [
      {
        when: believes(A),
        title: ["A calls lock().", "A 调用 lock()。"],
        text: [
          "Redisson puts a hash into Redis for 30 seconds. It names A’s thread, and counts how often that thread has locked.",
          "Redisson 在 Redis 里写入一个 30 秒后过期的哈希，记下 A 的线程和它的重入次数。",
        ],
        claims: [
          all(holds(A), { is: "lease", who: A, seconds: 30 }, { is: "knows", who: A, name: "holdCount", value: "1" }),
        ],
        show: "lock",
        field: "holdCount",
      },
      {
        when: called(B, "EVAL"),
        title: ["B subscribes, and sleeps.", "B 订阅频道，然后等待。"],
        text: [
          "It does not poll. It asks again when an unlock is published, or when the lock should have expired.",
          "它不轮询：收到解锁消息，或者锁该到期了，才再来申请。",
        ],
        claims: [all(waits(B), called(B, "SUBSCRIBE")), never(called(B, "EVAL", 3))],
        show: "lock",
        field: "ttl",
        still: 2.04,
        pace: [{ to: 2.04, seconds: 5 }],
      },
      {
        when: RENEWED,
        title: ["The watchdog renews.", "看门狗续约。"],
        text: [
          "Every 10 seconds a timer in A’s process sets the lock back to 30. So the work may take as long as it needs.",
          "A 的进程里有个定时器，每 10 秒把锁续回 30 秒。所以工作要做多久都可以。",
        ],
        claims: [
          { is: "repeats", who: A, word: "EVAL", seconds: 10 },
          { is: "left", who: A, seconds: 30 },
          always(holds(A)),
        ],
        show: "lock",
        field: "ttl",
      },
      {
        when: 12,
        title: ["Get past the watchdog.", "让看门狗失灵。"],
        text: ["Make A lose the lock without knowing it.", "让 A 丢了锁，自己却不知道。"],
        claims: [always(believes(A)), always(holds(A))],
        show: "lock",
        turn: {
          until: SILENCED,
          goal: wronglyBelieves(A),
          hint: [
            "The watchdog lives in A’s process. Pause A, or isolate it.",
            "看门狗就在 A 的进程里。让 A 停顿，或者隔离它。",
          ],
          solve: { type: "pause", process: A },
        },
        until: 19,
      },
      {
        when: SILENCED,
        title: ["No renewal, and no exception.", "没有续约，也没有异常。"],
        text: [
          "The watchdog cannot renew, so the lock expires and B takes it. Nothing interrupts A’s thread. It will find out when it unlocks.",
          "看门狗续不了约，锁到期后被 B 拿走。A 的线程不会被打断，要到解锁时才会发现。",
        ],
        claims: [all(expired(A), believes(B), holds(B)), always(SILENCED)],
        show: "lock",
        field: "holder",
        pace: [{ from: expired(A), to: wrote(B), seconds: 4 }],
        until: 42,
      },
      {
        chapter: {
          label: ["And with a lease time?", "传了 leaseTime 呢？"],
          topic: ["lock(10, SECONDS)", "lock(10, SECONDS)"],
          heading: ["One argument,\nno watchdog.", "多传一个参数，\n看门狗就没了"],
          headingClaims: [],
        },
        branch: "leaseTime",
        when: believes(A),
        title: ["A asks for 10 seconds.", "A 申请了 10 秒。"],
        text: [
          "That looks careful, but it switches the watchdog off. Today the work takes 14.",
          "看似谨慎，却关掉了看门狗。而这次的工作要做 14 秒。",
        ],
        claims: [{ is: "lease", who: A, seconds: 10 }, never(called(A, "EVAL", 2))],
        show: "lock",
        still: 0.2,
        field: "ttl",
      },
      {
        when: believes(B),
        title: ["They overlapped, with no fault.", "没出任何故障，两者却同时工作过。"],
        text: [
          "At the end A’s unlock() throws IllegalMonitorStateException. If you see that in a log, two may have worked at once.",
          "最后，A 的 unlock() 抛出 IllegalMonitorStateException。日志里见到它，就可能有两个客户端同时工作过。",
        ],
        claims: [
          all({ is: "overlap" }, expired(A)),
          { is: "knows", who: A, name: "exception", value: NOT_OWNER },
          never({ is: "acted" }),
        ],
        show: "lock",
        field: "holder",
        until: 15,
      },
      {
        chapter: {
          label: ["What protects the file?", "怎样保护文件？"],
          topic: ["RFencedLock", "RFencedLock"],
          heading: ["Take the lock\nwith a token.", "换一把\n带编号的锁"],
          headingClaims: [],
        },
        branch: "fenced",
        when: believes(B),
        title: ["The file refuses A.", "文件拒绝了 A。"],
        text: [
          "A paused with token 1, and B got 2. RFencedLock hands out the tokens; your storage has to check them.",
          "A 带着 1 号 token 停顿，B 拿到了 2 号。RFencedLock 只管发号，检查要靠你的存储端。",
        ],
        claims: [
          { is: "token", who: A, token: "1" },
          { is: "token", who: B, token: "2" },
          all({ is: "refused", who: A }, wrote(B)),
          NO_LOST_UPDATE,
        ],
        show: "lock",
        field: "token",
        pace: [{ from: { is: "runs", who: A }, to: 35.03, seconds: 5 }],
        until: 36,
      },
    ],
    cases: {
      "redisson-unlock-forgotten": ["Re-entry, and one unlock too few", "重入之后少解一次锁"],
      "redisson-fair-waiter-dies": ["The fair lock, and a dead waiter", "公平锁与宕机的等待者"],
      "late-unlock-delex": ["Without scripts: DELEX IFEQ", "不用脚本：DELEX IFEQ"],
    },
  },
};
