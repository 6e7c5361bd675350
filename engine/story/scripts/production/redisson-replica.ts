/** Redisson and failover: whether the lock survives depends on the client's configuration and on replica state. */
import { redissonLab } from "../../../labs/locks/redisson/labs.ts";
import { A, at, B, N1, N2, who } from "../../../labs/cases/parts.ts";
import { caseNamed } from "../../cases.ts";
import { always, never } from "../../claims.ts";
import { all, not } from "../../facts.ts";
import { plotOf, type ScriptedStory } from "../../story.ts";
import { down, runs } from "../facts.ts";
import {
  atStep,
  believes,
  called,
  cut,
  holds,
  labPlot,
  NEVER_TWO,
  wronglyBelieves,
  OVERLAP,
  waits,
} from "../locks/parts.ts";

const ONE_ADDRESS = redissonLab(
  "watchdog",
  [who(0.5), who(7)],
  { options: { redissonServers: "single" } },
  { servers: 2 },
);
const NO_PRIMARY = not({ is: "primary" });

export const REDISSON_REPLICA: ScriptedStory = {
  id: "redisson-replica",
  ...labPlot(ONE_ADDRESS, 10, [at(0, cut(N1, [N2]))]),
  branches: {},
  reruns: {
    checked: plotOf(caseNamed("redisson-failover-checked")),
    alone: plotOf(caseNamed("redisson-failover-no-replica")),
  },
  script: {
    category: "today",
    title: ["Did the replica\nget it?", "副本收到了吗？"],
    titleClaims: [],
    topic: ["Redisson failover and WAIT", "Redisson：主从切换与 WAIT"],
    poster: 1.5,
    speed: 1,
    scenes: [
      {
        when: believes(A),
        title: ["One address, two servers.", "一个地址，两台服务器。"],
        text: [
          "A hosted Redis often hides its replica. With useSingleServer, Redisson waits for none. Just now, n2 is cut off from n1.",
          "云上的 Redis 常把副本藏在一个地址后面。用 useSingleServer 时，Redisson 不等副本，而 n2 此刻正好与 n1 断开了。",
        ],
        claims: [always({ is: "kept", who: A, on: [N1] }), never(called(A, "WAIT"))],
        show: "lock",
      },
      {
        when: 2,
        title: ["Cause a failover.", "来一次主从切换。"],
        text: ["B will ask for the lock in a moment.", "B 马上就要来申请锁了。"],
        claims: [always(holds(A)), always({ is: "primary", who: N1 }), always(runs(N2)), never(waits(B))],
        show: "lock",
        turn: {
          until: NO_PRIMARY,
          goal: { is: "primary", who: N2 },
          hint: ["Click n1.", "点击 n1。"],
          solve: { type: "crash", process: N1 },
        },
        until: 4.5,
      },
      {
        when: NO_PRIMARY,
        title: ["The lock is gone with n1.", "锁随 n1 一起没了。"],
        text: ["n2 takes over, and gives it to B. A keeps working.", "n2 接任主节点，把锁给了 B。A 还在继续工作。"],
        claims: [all({ is: "primary", who: N2 }, holds(B), wronglyBelieves(A)), always(believes(A))],
        show: "lock",
        still: believes(B),
        field: "holder",
        until: 8.5,
      },
      {
        chapter: {
          label: ["Let Redisson check the replica", "让 Redisson 检查副本"],
          topic: ["checkLockSyncedSlaves", "checkLockSyncedSlaves"],
          heading: ["No copy,\nno lock.", "没同步，\n就不算加锁"],
          headingClaims: [],
        },
        branch: "checked",
        when: called(A, "WAIT"),
        title: ["lock() does not return yet.", "lock() 暂不返回。"],
        text: [
          "Connected through Sentinel, Redisson sends WAIT after the script. No replica confirms within a second, so it releases the lock.",
          "哨兵模式下，Redisson 会在脚本之后发送 WAIT。一秒内没有副本确认，它就把锁退回去。",
        ],
        claims: [holds(A), all(atStep(A, "undo"), { is: "free" }), never(believes(A))],
        show: "lock",
      },
      {
        when: NO_PRIMARY,
        title: ["The same failover, one holder.", "同样的切换，只有一个持有者。"],
        text: [
          "A tries again, and gets the lock from n2. It sends no WAIT, because n2 has no replica. B has to wait.",
          "A 重试，从 n2 拿到锁。n2 没有副本，所以 A 不发 WAIT。B 只能等待。",
        ],
        claims: [all({ is: "primary", who: N2 }, believes(A), waits(B)), never(believes(B)), NEVER_TWO],
        show: "lock",
        field: "holder",
        until: 8.5,
      },
      {
        chapter: {
          label: ["Is it safe now?", "这样就安全了吗？"],
          topic: ["No replica connected", "没有副本在线"],
          heading: ["Rarer.\nNot impossible.", "更少见，\n但仍会发生"],
          headingClaims: [OVERLAP],
        },
        branch: "alone",
        when: believes(A),
        title: ["There is nobody to wait for.", "没有副本可等。"],
        text: [
          "n2 is down, so Redisson counts no replicas and skips the check. It caches that count: the check stays off even after n2 returns.",
          "n2 宕机了，Redisson 数到 0 个副本，于是跳过检查。这个数会被缓存：即使 n2 恢复，检查也不会重新开启。",
        ],
        claims: [all(down(N2), holds(A)), never(called(A, "WAIT"))],
        show: "lock",
      },
      {
        when: NO_PRIMARY,
        title: ["n2 returns, and takes over.", "n2 恢复，接任主节点。"],
        text: [
          "B gets the lock, and even the same fencing token. If that must never happen, keep the lock where a majority confirms each write.",
          "B 拿到了锁，连 fencing token 都和 A 的一样。如果绝不能接受，就把锁放到每次写入都经多数派确认的系统里。",
        ],
        claims: [all({ is: "overlap" }, { is: "token", who: A, token: "1" }, { is: "token", who: B, token: "1" })],
        show: "lock",
        field: "token",
        until: 8.5,
      },
    ],
    cases: {
      "power-cut-redisson": ["One server restarts", "单台服务器重启"],
      "redis-lock": ["Would Redlock help?", "Redlock 行不行？"],
    },
  },
};
