/** The write path of one Put: etcd's API, Raft, the write-ahead log, the store and the response. */
import { N1, N2, N3 } from "../../../run/cases/case.ts";
import { stepsOf } from "../../cases.ts";
import { always, never } from "../../claims.ts";
import { all } from "../../facts.ts";
import type { ScriptedStory } from "../../story.ts";
import { leads } from "../facts.ts";
import { ETCD, etcdctl } from "./parts.ts";

export const ONE_PUT: ScriptedStory = {
  ...ETCD,
  steps: stepsOf([etcdctl(10, "put shop/open yes")]),
  endsAt: 0.13,
  id: "one-put",
  hasStack: true,
  script: {
    category: "etcd",
    title: ["One put,\nthree disks.", "一次 put，\n三块磁盘。"],
    titleClaims: [{ is: "reached", stage: "durable", count: 3 }],
    topic: ["etcd’s architecture and write path", "etcd 的架构与写入路径"],
    poster: 0.065,
    speed: 0.005,
    staging: { opensMembers: true },
    scenes: [
      {
        when: { is: "typed", text: "put" },
        title: ["You ask any server.", "请求可以发给任何一台。"],
        text: [
          "etcd is a key-value store on three servers. Each has an API server, Raft, a write-ahead log and an MVCC store. etcdctl calls n3’s API, and waits.",
          "etcd 是一个键值存储，运行在三台服务器上。每台都有 API 服务、Raft、预写日志和 MVCC 存储。etcdctl 调用 n3 的 API，然后等待。",
        ],
        claims: [{ is: "reached", stage: "received", who: N3 }, never({ is: "printed", lines: ["OK"] })],
        show: "servers",
      },
      {
        when: { is: "reached", stage: "forwarded" },
        title: ["n3 forwards it to the leader.", "n3 把它转给领导者。"],
        text: [
          "n3 does not touch its store. It hands the put to Raft, where only the leader decides the order of writes.",
          "n3 不会直接改自己的存储。它把 put 交给 Raft，而写入的顺序只由领导者决定。",
        ],
        claims: [
          { is: "reached", stage: "forwarded", who: N3 },
          always(leads(N1)),
          never({ is: "reached", stage: "applied" }),
        ],
        show: "servers",
      },
      {
        when: { is: "reached", stage: "proposed" },
        title: ["n1 appends it to its log.", "n1 把它写进日志。"],
        text: [
          "It sends the entry to both followers. Meanwhile its own disk stores it, in the write-ahead log (WAL).",
          "它把条目发给两个跟随者，同时写入自己磁盘上的预写日志（WAL）。",
        ],
        claims: [
          { is: "reached", stage: "durable", who: N1 },
          { is: "sent", kind: "append", to: N2 },
          { is: "sent", kind: "append", to: N3 },
          always(leads(N1)),
        ],
        show: "servers",
      },
      {
        when: { is: "reached", stage: "durable", count: 2 },
        title: ["First the disk, then the answer.", "先落盘，再回复。"],
        text: [
          "Each follower waits until its disk has the entry. Only then does it acknowledge it. No store has the key yet.",
          "每个跟随者都要等条目落盘，才回复“已存下”。此时还没有哪个存储里有这个键。",
        ],
        claims: [
          all({ is: "reached", stage: "durable", count: 3 }, { is: "sent", kind: "append-ok" }),
          never({ is: "reached", stage: "applied" }),
        ],
        show: "servers",
      },
      {
        when: { is: "reached", stage: "committed" },
        title: ["Two of three confirm it: committed.", "三台中两台确认，即为提交。"],
        text: [
          "The first answer is enough. n1 applies the put to its store, as revision 2, and tells the others to do the same.",
          "收到第一个回复就够了。n1 把 put 应用到自己的存储，记为 revision 2，并通知另外两台照做。",
        ],
        claims: [
          { is: "reached", stage: "applied", who: N1 },
          { is: "key", key: "shop/open", value: "yes", revision: 2 },
          { is: "acknowledged", who: N1, entry: "put shop/open=yes", count: 2 },
          always(leads(N1)),
        ],
        show: "servers",
      },
      {
        when: { is: "reached", stage: "answered" },
        title: ["n3 says OK.", "n3 回复 OK。"],
        text: [
          "It answers once its own store has the key. Any one server can be lost from here on, and the key stays.",
          "等自己的存储里有了这个键，它才回复。从此以后，任何一台服务器丢了，这个键都还在。",
        ],
        claims: [
          all(
            { is: "reached", stage: "applied", who: N3 },
            { is: "reached", stage: "answered", who: N3 },
            { is: "reached", stage: "durable", count: 3 },
          ),
          { is: "printed", lines: ["OK"] },
        ],
        show: "servers",
        until: 0.125,
      },
    ],
  },
};
