/** "Crash before the copy" on etcd, ZooKeeper and Redis. Only Redis has answered by then. */
import { SECOND } from "../../../base/units.ts";
import type { LabConfig } from "../../../labs/config.ts";
import { A, at, B, labOf, N1, N2, N3, who } from "../../../labs/cases/parts.ts";
import { always, never } from "../../claims.ts";
import { all, type Fact, not } from "../../facts.ts";
import type { Plot, ScriptedStory } from "../../story.ts";
import { copies, down, HAS_LEADER } from "../facts.ts";
import {
  believes,
  called,
  cut,
  expired,
  holds,
  NEVER_TWO,
  OVERLAP,
  picturePlot,
  waits,
  wronglyBelieves,
} from "./parts.ts";
import { THREE_OUTCOMES } from "./same-fault-table.ts";

const CLIENTS = [who(0.5), who(3)];
const PARAMS = { work: 20 * SECOND, ttl: 30 * SECOND, beatFirst: null, retry: SECOND };

/** @param cutAt when n1's copies of A's request for the lock are on their way */
function crashBeforeCopy(lab: LabConfig, cutAt: number, endsAt: number): Plot {
  const others = [N2, N3].slice(0, lab.servers - 1);
  return picturePlot(lab, endsAt, [at(cutAt, cut(N1, others)), at(cutAt + 0.1, { type: "crash", process: N1 })]);
}

/** The labels of the entries that would give A the lock. */
const PUT = "put lock/0dd6d05a=c1";
const CREATE = "create /locks/0dd6d05a-mylock_lock_";
const IS_CUT: Fact = { is: "unreachable", who: N2, from: N1 };

export const SAME_FAULT: ScriptedStory = {
  id: "same-fault",
  ...crashBeforeCopy(labOf("etcd-fair", "mended", CLIENTS, PARAMS), 0.54, 6),
  branches: {},
  reruns: {
    zookeeper: crashBeforeCopy(labOf("zookeeper", "mended", CLIENTS, PARAMS, { lock: "mylock" }), 0.53, 6),
    redis: crashBeforeCopy(labOf("redis-token", "published", CLIENTS, PARAMS, { servers: 2 }), 0.5175, 8),
  },
  script: {
    category: "lock",
    title: ["Crash before\nthe copy", "复制之前宕机"],
    titleClaims: [],
    topic: ["One fault, three systems", "同一个故障，三种系统"],
    poster: 0.6,
    speed: 1,
    staging: { subject: "servers", outcomes: THREE_OUTCOMES },
    scenes: [
      {
        when: called(A, "put"),
        title: ["etcd: A’s request reaches only the leader.", "etcd：A 的请求只到了领导者。"],
        text: [
          "A asks for the lock, and n1’s links to the other servers fail. etcd answers only once a majority has a copy, so A is not told OK.",
          "A 请求加锁，此时 n1 与其他服务器的连接断了。etcd 要等多数派都有副本才答复，所以 A 没有收到 OK。",
        ],
        claims: [all(IS_CUT, copies(PUT, 1)), always({ is: "free" }), never(believes(A))],
        show: "stack",
        focus: "logs",
        still: 0.6,
      },
      {
        when: down(N1),
        title: ["n1 crashes. There is only one holder.", "n1 宕机，持有者只有一个。"],
        text: [
          "A new leader always has every committed entry. It lacks this one, but A got only an error, and its program chose to give up. So the lock can safely go to B.",
          "新的领导者一定拥有所有已提交的条目。它没有这一条，但 A 只收到一个错误，程序选择了放弃，所以锁可以放心地交给 B。",
        ],
        claims: [
          all(HAS_LEADER, copies(PUT, 1), believes(B), holds(B), { is: "state", who: A, state: "gave-up" }),
          never(believes(A)),
        ],
        show: "stack",
        still: believes(B),
        until: 4,
      },
      {
        chapter: {
          label: ["The same fault on ZooKeeper", "同一个故障，换成 ZooKeeper"],
          topic: ["The same fault on ZooKeeper", "ZooKeeper 遇到同一个故障"],
          heading: ["ZooKeeper copies,\nthen answers", "ZooKeeper\n先复制，再答复"],
          headingClaims: [],
        },
        branch: "zookeeper",
        when: called(A, "create", 2),
        title: ["ZooKeeper waits for a majority too.", "ZooKeeper 同样要等多数派。"],
        text: [
          "A asks to create its znode, and the same links fail. Only n1 has the request, so no znode exists, and A gets no answer.",
          "A 请求创建 znode，同样的连接断了。只有 n1 收到请求，所以 znode 并不存在，A 也得不到答复。",
        ],
        claims: [all(IS_CUT, copies(CREATE, 1)), always({ is: "free" }), never(believes(A))],
        show: "stack",
        focus: "logs",
        still: 0.6,
      },
      {
        when: down(N1),
        title: ["n1 crashes. Again there is one holder.", "n1 宕机，持有者仍然只有一个。"],
        text: [
          "The others elect a leader. This program reconnects and tries again: A finds no znode of its own, and creates one. It gets the lock, and B queues.",
          "其余的服务器选出新领导者。这个程序会重连再试：A 没找到自己的 znode，于是再创建一个。它拿到锁，B 在后面排队。",
        ],
        claims: [all(HAS_LEADER, called(A, "create", 3), believes(A), holds(A), waits(B)), NEVER_TWO],
        show: "stack",
        until: 4,
      },
      {
        chapter: {
          label: ["The same fault on Redis", "同一个故障，换成 Redis"],
          topic: ["The same fault on Redis", "Redis 遇到同一个故障"],
          heading: ["Redis answers,\nthen copies", "Redis\n先答复，再复制"],
          headingClaims: [],
        },
        branch: "redis",
        when: called(A, "SET"),
        title: ["Redis says OK without waiting.", "Redis 不等复制就答复 OK。"],
        text: [
          "The primary takes the writes, and a replica keeps a copy. Their link fails, so only n1 has A’s key, with its random ID. But A has the lock.",
          "写入都交给主节点，副本节点保存一份拷贝。两者的连接断了，只有 n1 有 A 的键（值是随机 ID），可 A 已经拿到了锁。",
        ],
        claims: [all(IS_CUT, believes(A), { is: "kept", who: A, on: [N1] })],
        show: "stack",
        still: believes(A),
        hurriesOn: true,
      },
      {
        when: down(N1),
        title: ["n1 crashes, and B gets the lock too.", "n1 宕机，B 也拿到了锁。"],
        text: [
          "The sentinel, which monitors the servers, makes n2 the primary. That is a failover. n2 never got A’s key, so it says OK to B.",
          "负责监控服务器的哨兵把 n2 提升为主节点，这叫故障转移。n2 从未收到 A 的键，于是对 B 答复 OK。",
        ],
        claims: [all({ is: "primary", who: N2 }, OVERLAP, { is: "kept", who: B, on: [N2] }), never(expired(A))],
        show: "stack",
        ask: {
          question: [
            "If n1 crashes, what will n2 say when B asks for the lock?",
            "n1 宕机后，B 向 n2 请求加锁。n2 会怎么答复？",
          ],
          choices: [
            { label: ["It is taken", "锁已被占用"], fact: all(called(B, "SET"), not(believes(B))) },
            {
              label: ["OK", "OK"],
              fact: believes(B),
              why: [
                "A’s key never reached n2, so the lock looks free there.",
                "A 的键从未到达 n2，在 n2 看来锁是空闲的。",
              ],
            },
          ],
        },
      },
      {
        when: 5,
        title: ["When is that risk acceptable?", "什么时候可以接受这种风险？"],
        text: [
          "It is acceptable if two holders only waste work, say by rebuilding a cache twice. In return, Redis answers sooner. If they could corrupt data, use etcd or ZooKeeper.",
          "如果两个持有者只是白做一遍，比如重建两次缓存，就可以接受，换来的是 Redis 答复更快。如果会破坏数据，就该用 etcd 或 ZooKeeper。",
        ],
        claims: [always(OVERLAP)],
        show: "stack",
      },
      {
        when: 6,
        title: ["All three still need fencing.", "三种系统都还需要 fencing。"],
        text: [
          "On any of them, a paused holder can outlive its lock, and write anyway. Fencing means that the storage itself refuses a former holder’s writes.",
          "无论用哪一种，停顿的持有者都可能在锁过期之后照样写入。fencing 就是由存储自己拒绝旧持有者的写入。",
        ],
        claims: [always(wronglyBelieves(A))],
        show: "stack",
      },
    ],
    cases: {
      "pause-open-write": ["A paused holder on etcd", "etcd 上停顿的持有者"],
      "failover-wait": ["Waiting for Redis’s replica", "等待 Redis 的副本确认"],
    },
  },
};
