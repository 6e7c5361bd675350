/** Questions about running etcd: cluster size, reads and leases. */
import { A } from "../../labs/cases/parts.ts";
import { N1, N3, N4 } from "../../run/cases/case.ts";
import { never } from "../claims.ts";
import { all } from "../facts.ts";
import { PUT_DOES_NOT_RENEW, PUT_SETS_LEASE } from "../scripts/etcd/lease-and-leader.ts";
import { CONNECTED, confirmed, copies, down, isolated, LEADERLESS, leads } from "../scripts/facts.ts";
import type { Question } from "./question.ts";

export const ETCD_QUESTIONS: readonly Question[] = [
  {
    id: "odd-number",
    title: ["Why should a cluster have an odd number of members?", "集群的成员数为什么应该是奇数？"],
    answer: [
      "A quorum is more than half of the members: 2 of 3, but 3 of 4. Four members therefore tolerate one failure, just as three do, and it takes five to tolerate two.",
      "多数派必须超过成员的一半：3 台需要 2 台，4 台则需要 3 台。所以 4 台和 3 台一样只能容忍一台故障，要容忍两台就需要 5 台。",
    ],
    run: { control: "members", value: 4 },
    claims: [
      all(down(N4), copies("b", 3), confirmed("b")),
      all(down(N4), down(N3), copies("c", 2)),
      never(confirmed("c")),
    ],
  },
  {
    id: "quorum-lost",
    title: ["What happens when a majority of the members is down?", "多数成员宕机后会怎样？"],
    answer: [
      "No write commits until a quorum is back, because an entry must be stored by a majority of all members, running or not. A cluster of five keeps working with two members down, and stops with three.",
      "在多数派恢复之前，任何写入都无法提交，因为多数派按全部成员计算，宕机的也算在内。5 台的集群宕机两台仍能工作，宕机三台就会停止。",
    ],
    run: { control: "crashes", value: 3 },
    claims: [all(copies("a", 2), LEADERLESS), never(confirmed("a"))],
  },
  {
    id: "stale-read",
    title: ["Can a read return stale data?", "会读到过期的数据吗？"],
    answer: [
      "Yes, if a member answers from its own state, as with etcd’s serializable reads: even a leader may have been replaced without knowing it. etcd’s default read is linearizable, because the leader first confirms with a quorum that it still leads (ReadIndex).",
      "如果成员直接用本地状态回答（如 etcd 的 serializable 读），就会：连领导者也可能已被取代而不自知。etcd 默认的读是线性一致的，因为领导者会先向多数派确认自己的身份（ReadIndex）。",
    ],
    run: { story: "stale-read", scene: 3 },
    claims: [
      all(leads(N1), isolated(N1), confirmed("new"), { is: "call", does: "read", value: "old", outcome: "done" }),
    ],
  },
  {
    id: "rejoining-member",
    title: ["Why does a rejoining member force an election?", "重新加入的成员为什么会引发选举？"],
    answer: [
      "An isolated member raises its term with every election that it starts, and the leader steps down on seeing that higher term. PreVote, etcd’s default since 3.5, prevents this: a member raises its term only if a majority would vote for it.",
      "被隔离的成员每发起一次选举就增加一次任期，领导者见到更高的任期便会退位。etcd 从 3.5 起默认开启的 PreVote 能避免这一点：只有多数派愿意投票，成员才增加任期。",
    ],
    run: { story: "pre-vote", scene: 2 },
    claims: [
      all(isolated(N3), { is: "asks", who: N3, term: 6 }, leads(N1)),
      all(CONNECTED, { is: "follows", who: N1, term: 7 }),
    ],
  },
  {
    id: "ttl-restart",
    title: ["Why does a new leader restart a lease’s TTL?", "新领导者为什么会重置租约的 TTL？"],
    answer: [
      "Only the leader counts a lease down, and renewals are not written to the log, so a new leader cannot know how much time was left. To avoid expiring a lease early, it by default grants the full TTL again, plus one election timeout.",
      "只有领导者为租约倒计时，续约也不写入日志，所以新领导者无从知道还剩多少时间。为了不让租约提前过期，它默认重新给出完整的 TTL，再加一个选举超时。",
    ],
    run: { story: "lease-and-leader", scene: 4 },
    claims: [
      all(LEADERLESS, { is: "key", key: "worker", value: "up" }),
      { is: "lease-set", by: "leader-change", seconds: 11 },
    ],
  },
  {
    id: "put-renews-lease",
    title: ["Does a put renew a key’s lease?", "put 会给键的租约续约吗？"],
    answer: [
      "No: even with the same --lease, a put changes only the key, so the countdown goes on and the key expires on time. To reset the TTL, a client must send a keep-alive for the lease.",
      "不会：即使带上同一个 --lease，put 也只修改键，倒计时照常继续，键仍会准时过期。要重置 TTL，客户端必须为租约发送 keep-alive。",
    ],
    run: { story: "lease-and-leader", scene: 7 },
    claims: PUT_DOES_NOT_RENEW,
  },
  {
    id: "detach-key",
    title: ["How is a key detached from its lease?", "键怎样与租约解绑？"],
    answer: [
      "A put without --lease detaches the key, which then outlives the lease, and a put with another lease moves the key to that lease. To update the value and keep the current lease, use --ignore-lease.",
      "不带 --lease 的 put 会让键与租约解绑，租约到期后键依然存在；带另一个租约的 put 则把键改绑到那个租约。要更新值并保留当前租约，请用 --ignore-lease。",
    ],
    run: { story: "lease-and-leader", scene: 8 },
    claims: PUT_SETS_LEASE,
  },
  {
    id: "shortest-lease",
    title: ["How short can an etcd lease be?", "etcd 的租约最短可以多短？"],
    answer: [
      "The minimum TTL is one and a half election timeouts, rounded up to whole seconds, which is 2 s with the default settings. If a client asks for less, etcd grants the minimum instead.",
      "最小 TTL 是选举超时的 1.5 倍，向上取整到秒，默认配置下为 2 秒。客户端申请更短的租约时，etcd 会改按这个最小值授予。",
    ],
    run: { control: "shortest-lease", value: 1 },
    claims: [{ is: "lease", who: A, seconds: 2 }],
  },
];
