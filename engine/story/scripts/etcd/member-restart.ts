/** Crash recovery of an etcd member: the run of `one-put`, with one crash before an fsync and one after it. */
import { atMs, N1, N2, N3 } from "../../../run/cases/case.ts";
import { stepsOf } from "../../cases.ts";
import { always, never } from "../../claims.ts";
import { all, type Fact } from "../../facts.ts";
import type { ScriptedStory } from "../../story.ts";
import { leads } from "../facts.ts";
import { ETCD, etcdctl } from "./parts.ts";

const ENTRY = "put shop/open=yes";
const N2_HAS_FSYNCED: Fact = { is: "reached", stage: "durable", who: N2 };

export const MEMBER_RESTART: ScriptedStory = {
  ...ETCD,
  steps: stepsOf([
    etcdctl(10, "put shop/open yes"),
    atMs(74.5, { type: "crash", process: N2 }),
    atMs(125, { type: "crash", process: N3 }),
    atMs(145, { type: "restart", process: N2 }),
    atMs(145, { type: "restart", process: N3 }),
  ]),
  endsAt: 0.3,
  id: "member-restart",
  hasStack: true,
  script: {
    category: "etcd",
    title: ["What survives\na crash?", "宕机之后，\n还剩下什么？"],
    titleClaims: [],
    topic: ["Crash recovery in etcd", "etcd 的宕机恢复"],
    poster: 0.135,
    speed: 0.01,
    staging: { opensMembers: true },
    scenes: [
      {
        when: { is: "typed", text: "put" },
        title: ["The put reaches every log.", "put 到达每一份日志。"],
        text: [
          "All three members have the entry in Raft’s memory. n2 has written it to its write-ahead log (WAL), and waits for the fsync.",
          "三个成员的 Raft 内存里都有了这个条目。n2 已把它写入预写日志（WAL），正在等待 fsync。",
        ],
        claims: [{ is: "copies", entry: ENTRY, count: 3 }, never(N2_HAS_FSYNCED)],
        still: { is: "copies", entry: ENTRY, count: 3 },
        show: "servers",
      },
      {
        when: { is: "down", who: N2 },
        title: ["n2 crashes before its fsync.", "n2 在 fsync 之前宕机。"],
        text: [
          "Its memory is gone, and the entry was not durable. n2 never acknowledged it, so no promise is broken.",
          "它的内存没了，条目也还没落盘。n2 从未确认过这个条目，所以没有违背任何承诺。",
        ],
        claims: [never(N2_HAS_FSYNCED), always({ is: "down", who: N2 })],
        show: "servers",
      },
      {
        when: { is: "reached", stage: "committed" },
        title: ["Two disks are a quorum.", "两块磁盘就是多数派。"],
        text: [
          "The entry is durable on n1 and n3, so it is committed. Both apply it, and the client gets its OK.",
          "条目已在 n1 和 n3 落盘，于是被提交。两者都应用了它，客户端收到 OK。",
        ],
        claims: [
          all({ is: "reached", stage: "applied", who: N1 }, { is: "reached", stage: "applied", who: N3 }),
          { is: "printed", lines: ["OK"] },
          never(N2_HAS_FSYNCED),
        ],
        show: "servers",
      },
      {
        when: { is: "down", who: N3 },
        title: ["n3 crashes after its fsync.", "n3 在 fsync 之后宕机。"],
        text: ["n3 loses its memory too, but its WAL keeps the put.", "n3 同样丢了内存，但它的 WAL 里还留着这次 put。"],
        claims: [{ is: "reached", stage: "durable", who: N3 }, always({ is: "down", who: N3 })],
        show: "servers",
      },
      {
        when: all({ is: "runs", who: N2 }, { is: "runs", who: N3 }),
        title: ["Both restart and read their WAL.", "两者重启，读取各自的 WAL。"],
        text: [
          "n3 recovers the entry, and n2 does not. etcd writes its store to disk in batches, and the crash came before the next, so n3’s key is gone. It applies the put again once the leader says that it is committed.",
          "n3 恢复了这个条目，n2 没有。etcd 分批把存储写入磁盘，宕机发生在下一批之前，所以 n3 的键不见了。等领导者告知已提交，它才会再次应用这次 put。",
        ],
        claims: [
          all(
            { is: "log", who: N2, terms: [1] },
            { is: "log", who: N3, terms: [1, 1] },
            { is: "commit-index", who: N3, index: 1 },
          ),
        ],
        still: all({ is: "runs", who: N2 }, { is: "runs", who: N3 }),
        show: "servers",
      },
      {
        when: { is: "committed", who: N3, entry: ENTRY },
        title: ["The leader fills the gaps.", "领导者补齐缺口。"],
        text: [
          "n1 tells n3 the commit index, and sends n2 the entry again. Each restarted member also announces itself, with a publish entry.",
          "n1 把提交索引告诉 n3，并把条目重发给 n2。每个重启的成员还会用一个 publish 条目通告自己。",
        ],
        claims: [
          { is: "committed", who: N2, entry: ENTRY },
          { is: "committed", who: N2, entry: "publish n2" },
          { is: "committed", who: N3, entry: "publish n3" },
          always(leads(N1)),
        ],
        show: "servers",
        until: 0.29,
      },
    ],
  },
};
