/** Redis locks: a failover loses a lock that was not yet replicated. Redlock uses five servers instead. */
import { SECOND } from "../../../base/units.ts";
import { A, at, B, labOf, LONG, N1, N2, N3, who } from "../../../labs/cases/parts.ts";
import type { ProcessId } from "../../../bus/command.ts";
import { always, never } from "../../claims.ts";
import { all, not } from "../../facts.ts";
import type { ScriptedStory } from "../../story.ts";
import { runs } from "../facts.ts";
import {
  believes,
  called,
  cut,
  expired,
  holds,
  labPlot,
  OVERLAP,
  picturePlot,
  waits,
  wronglyBelieves,
} from "./parts.ts";

const [N4, N5] = ["n4" as ProcessId, "n5" as ProcessId];
const LOCK_PARAMS = { ...LONG, ttl: 30 * SECOND, beatFirst: null, retry: 1 * SECOND };
const TWO = labOf("redis-token", "published", [who(0.5), who(1.5)], LOCK_PARAMS, { servers: 2 });
const FIVE = labOf("redlock", "published", [who(0.1), who(3)], LOCK_PARAMS, { servers: 5 });
const NO_PRIMARY = not({ is: "primary" });

export const REDIS_LOCK: ScriptedStory = {
  id: "redis-lock",
  ...picturePlot(TWO, 10, [at(0, cut(N1, [N2]))]),
  branches: {},
  reruns: {
    redlock: labPlot(FIVE, 5, [
      at(0, cut(A, [N4, N5])),
      at(1.5, { type: "crash", process: N3 }),
      at(2, { type: "restart", process: N3 }),
    ]),
  },
  script: {
    category: "lock",
    title: ["The server\nthat forgot", "健忘的服务器"],
    titleClaims: [all({ is: "primary", who: N2 }, wronglyBelieves(A))],
    topic: ["Redis locks: SET NX and Redlock", "Redis 锁：SET NX 与 Redlock"],
    poster: 2,
    speed: 1,
    staging: { detail: "commands" },
    scenes: [
      {
        when: called(A, "SET"),
        title: ["One command takes the lock.", "一条命令就能加锁。"],
        text: [
          "SET NX PX creates a key for 30 seconds, unless it exists. Its value is a random token, so that A never deletes another client’s lock.",
          "SET NX PX：键不存在才创建，30 秒后过期。值是一个随机 token，这样 A 就不会误删别人的锁。",
        ],
        claims: [all(believes(A), holds(A), { is: "lease", who: A, seconds: 30 })],
        show: "stack",
        still: believes(A),
      },
      {
        when: waits(B),
        title: ["The replica has not heard of it.", "副本还不知道这件事。"],
        text: [
          "Redis answers without waiting for its replica. Here their link is down, so only n1 has the key. It refuses B.",
          "Redis 不等副本确认就答复。此刻主从之间的连接断了，只有 n1 存有这个键。它拒绝了 B。",
        ],
        claims: [
          always({ is: "kept", who: A, on: [N1] }),
          always({ is: "unreachable", who: N2, from: N1 }),
          never(believes(B)),
        ],
        show: "stack",
        still: waits(B),
      },
      {
        when: 3,
        title: ["Make B get the lock too.", "让 B 也拿到锁。"],
        text: ["You need not touch A. One fault is enough.", "不用动 A，一个故障就够了。"],
        claims: [
          always({ is: "kept", who: A, on: [N1] }),
          always({ is: "primary", who: N1 }),
          always({ is: "unreachable", who: N2, from: N1 }),
          always(all(runs(N2), runs(A), runs(B))),
        ],
        show: "stack",
        turn: {
          until: NO_PRIMARY,
          goal: OVERLAP,
          hint: ["Only n1 knows of A’s lock. Click it.", "只有 n1 知道 A 的锁。点击它。"],
          solve: { type: "crash", process: N1 },
        },
      },
      {
        when: NO_PRIMARY,
        title: ["The replica takes over.", "副本接任主节点。"],
        text: [
          "A sentinel notices that n1 is silent, and promotes n2. As far as n2 knows, the lock is free.",
          "哨兵发现 n1 没有响应，把 n2 提升为主节点。在 n2 看来，锁无人持有。",
        ],
        claims: [all({ is: "primary", who: N2 }, { is: "free" }), never(runs(N1))],
        show: "stack",
        still: { is: "primary", who: N2 },
      },
      {
        when: believes(B),
        title: ["Two holders, and no lease expired.", "租约没过期，却有了两个持有者。"],
        text: [
          "Both were told yes. etcd and ZooKeeper answer only once a majority has the lock on disk, so their next leader knows it.",
          "两个客户端都被告知加锁成功。etcd 和 ZooKeeper 要等多数派落盘才答复，所以新的领导者一定知道这把锁。",
        ],
        claims: [holds(B), always(OVERLAP), never(expired(A))],
        show: "stack",
      },
      {
        chapter: {
          label: ["Would five servers help?", "五台服务器行不行？"],
          topic: ["Redlock", "Redlock"],
          heading: ["Five servers.\nOne forgets.", "五台服务器，\n一台忘了"],
          headingClaims: [all(runs(N3), { is: "kept", who: A, on: [N1, N2] }, wronglyBelieves(A))],
        },
        branch: "redlock",
        when: called(A, "SET"),
        title: ["Redlock asks five servers.", "Redlock 向五台服务器加锁。"],
        text: [
          "They are independent. A client that gets three has the lock. A cannot reach n4 and n5, and gets just three.",
          "它们互不复制，拿到三台就算持有锁。A 连不上 n4 和 n5，正好拿到三台。",
        ],
        claims: [
          all(
            believes(A),
            { is: "kept", who: A, on: [N1, N2, N3] },
            { is: "unreachable", who: A, from: N4 },
            { is: "unreachable", who: A, from: N5 },
          ),
        ],
        show: "lock",
        pace: [{ to: believes(A), seconds: 5 }],
      },
      {
        when: { is: "down", who: N3 },
        title: ["n3 restarts, empty.", "n3 重启，数据没了。"],
        text: [
          "It had the key only in memory. A is down to two servers, and does not know.",
          "这个键只在它的内存里。A 只剩两台，自己却不知道。",
        ],
        claims: [
          all({ is: "runs", who: N3 }, { is: "kept", who: A, on: [N1, N2] }, wronglyBelieves(A)),
          always(believes(A)),
        ],
        show: "lock",
        still: runs(N3),
      },
      {
        when: believes(B),
        title: ["B gets three as well.", "B 也拿到了三台。"],
        text: [
          "A majority works only if servers remember. They must fsync every write to disk, or stay down until all their locks have expired.",
          "服务器不忘事，多数派才管用。要么每次写入都落盘，要么等所有的锁过期之后再重启。",
        ],
        claims: [all({ is: "overlap" }, { is: "kept", who: B, on: [N3, N4, N5] }), always(OVERLAP)],
        show: "lock",
      },
    ],
    cases: {
      "failover-wait": ["Waiting for the replica", "等待副本确认"],
      "redlock-majority-forgets-durable": ["Redlock with every write on disk", "每次写入都落盘的 Redlock"],
      "setnx-lock": ["The older lock, by timestamp", "更早的时间戳锁"],
    },
  },
};
