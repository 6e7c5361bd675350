import type { ReactNode } from "react";
import { defineMessages } from "../../../i18n/messages.ts";

export const END_CARD_MESSAGES = defineMessages({
  en: {
    title: "The essentials, in short",
    about: "What Raft and etcd’s store guarantee, how four locks pick their holder, and why all of them need fencing.",
    score: (right: ReactNode, answered: ReactNode, asked: number): ReactNode => (
      <>
        You answered {answered} of the {asked} questions, and got {right} right. On each visit to a lesson, the first
        reply counts.
      </>
    ),
    right: "✓ You got its question right.",
    missed: "✗ Missed. Try again: ",
    open: "Not answered yet: ",
    tour: {
      name: "A lock makes clients take turns",
      text: "Without one, two clients can overwrite each other. Three servers keep the lock, so that it survives the crash of one.",
    },
    "first-election": {
      name: "A majority elects the leader",
      text: "In Raft, each server has one vote per term. So no term can have two leaders.",
    },
    "log-replication": {
      name: "A majority commits an entry",
      text: "The leader copies its log to the others. A committed entry is final, and all servers apply the entries in one order.",
    },
    revisions: {
      name: "Every change has a revision",
      text: "The store keeps old values beside the new ones, until compaction discards them. A transaction’s changes share one revision.",
    },
    lease: {
      name: "A lease frees a dead client’s lock",
      text: "Unless its client renews it, it expires and takes its keys along. A paused client does not notice that.",
    },
    watch: {
      name: "A watch reports every change",
      text: "It can start from any revision that has not been compacted. But a member that is cut off stays silent.",
    },
    holder: "Who holds it",
    death: "If the holder dies",
    "fair-lock": {
      name: "etcd’s fair lock",
      holder: "The client whose key is the oldest.",
      death: "Its lease expires, and the next waiter’s watch fires.",
    },
    "transaction-lock": {
      name: "etcd’s transaction lock",
      holder: "The client whose transaction creates the one key.",
      death: "Its lease expires, and the next client to ask wins.",
    },
    "zookeeper-lock": {
      name: "ZooKeeper’s lock",
      holder: "The client whose znode has the lowest number.",
      death: "Its session expires, and the next waiter’s watch fires.",
    },
    "setnx-lock": {
      name: "Redis’s SETNX lock",
      holder: "The client whose SETNX sets the one key.",
      death: "Its deadline passes on a waiter’s clock, and GETSET picks a winner.",
    },
    "same-fault": {
      name: "A failover can lose a Redis lock",
      text: "Redis answers without waiting for a copy. etcd and ZooKeeper wait for a majority, so their next leader knows the holder.",
    },
    fencing: {
      name: "All of them need fencing",
      text: "A paused holder can outlive its lock. The storage must refuse a write whose token is lower than one that it has seen.",
    },
    next: "Next lesson: ",
    play: "Try your own faults",
    overview: "All lessons",
  },
  zh: {
    title: "核心课程小结",
    about: "Raft 和 etcd 的存储保证了什么，四种锁如何选出持有者，以及它们为什么都需要 fencing。",
    score: (right, answered, asked) => (
      <>
        {asked} 道题中，你回答了 {answered} 道，答对 {right} 道。每次打开一课，只算第一次回答。
      </>
    ),
    right: "✓ 这一课的问题答对了。",
    missed: "✗ 没猜中，再试一次：",
    open: "还没回答：",
    tour: {
      name: "锁让客户端轮流工作",
      text: "没有锁，两个客户端会互相覆盖。锁由三台服务器保管，坏掉一台也不会丢。",
    },
    "first-election": {
      name: "多数派选出领导者",
      text: "在 Raft 里，每台服务器每个任期只有一票，所以一个任期不会有两个领导者。",
    },
    "log-replication": {
      name: "多数派提交条目",
      text: "领导者把日志复制给其他服务器。条目一旦提交就不再改变，所有服务器按同一顺序应用它们。",
    },
    revisions: {
      name: "每次修改都有一个 revision",
      text: "旧值和新值都留在存储里，直到被压缩掉。一个事务里的修改共用一个 revision。",
    },
    lease: {
      name: "客户端宕机，租约替它释放锁",
      text: "客户端不续约，租约就会到期，它的键也随之删除。停顿的客户端察觉不到这一点。",
    },
    watch: {
      name: "监听不会漏掉修改",
      text: "它可以从任何还没被压缩的 revision 开始。但被隔离的成员只会保持沉默。",
    },
    holder: "谁持有锁",
    death: "持有者宕机之后",
    "fair-lock": { name: "etcd 的公平锁", holder: "键最早创建的客户端。", death: "租约到期，下一个等待者的监听触发。" },
    "transaction-lock": {
      name: "etcd 的事务锁",
      holder: "用事务创建了那个键的客户端。",
      death: "租约到期，下一个来问的客户端获胜。",
    },
    "zookeeper-lock": {
      name: "ZooKeeper 的锁",
      holder: "znode 编号最小的客户端。",
      death: "会话过期，下一个等待者的监听触发。",
    },
    "setnx-lock": {
      name: "Redis 的 SETNX 锁",
      holder: "用 SETNX 写入了那个键的客户端。",
      death: "等待者的时钟走过期限，由 GETSET 决出赢家。",
    },
    "same-fault": {
      name: "故障转移可能丢掉 Redis 的锁",
      text: "Redis 不等复制就答复。etcd 和 ZooKeeper 要等多数派，所以下一任领导者知道谁持有锁。",
    },
    fencing: {
      name: "它们都需要 fencing",
      text: "持有者停顿期间，锁可能已经过期。写入的 token 比见过的小，存储就必须拒绝。",
    },
    next: "下一课：",
    play: "自己制造故障",
    overview: "全部课程",
  },
});
