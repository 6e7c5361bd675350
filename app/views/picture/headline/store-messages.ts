import { defineMessages } from "../../../i18n/messages.ts";

export const STORE_NEWS = defineMessages({
  en: {
    starting: "The cluster is electing its first leader.",
    stalled: "etcdctl is waiting.",
    sends: (who: string, what: string, member: string) => `${who} sends “${what}” to ${member}.`,
    unanswered: (who: string, what: string) => `${who}’s “${what}” has had no answer.`,
    answered: (who: string, what: string, member: string) => `${member} has answered ${who}’s “${what}”.`,
    lost: (who: string, what: string) => `${who}’s “${what}” reached no log.`,
    inVain: (who: string, what: string) => `${who}’s “${what}” had no effect.`,
    ran: (who: string, what: string) => `${who} ran “${what}”.`,
    failed: (who: string, what: string) => `${who}’s “${what}” failed.`,
    noRevision: "It is in the log, but made no revision.",
    ways: {
      write: "A write takes effect once a majority has it in the log.",
      linearizable: "A read is not in the log. The leader first checks that it still leads.",
      local: "The member answers from what it has, which may be out of date.",
    },
    addRefused: "etcd refuses to add a member.",
    removeFirst: (ids: string) =>
      `Remove ${ids} first, with “member remove”. A dead member still counts towards the quorum.`,
    unsettled: "The members must have been connected to each other for 5 s.",
    noLeaderDetail: "No write can commit and no lease can expire until a quorum elects one.",
    unknownOwner: "A client",
    expires: (name: string, time: string) => `${name}’s lease expires in ${time}.`,
    earlierExpires: (name: string, time: string) => `${name}’s earlier lease expires in ${time}.`,
    faulty: {
      down: (name: string, time: string) => `${name} crashed. Its lease expires in ${time}.`,
      paused: (name: string, time: string) => `${name} is paused. Its lease expires in ${time}.`,
      isolated: (name: string, time: string) => `${name} is isolated. Its lease expires in ${time}.`,
    },
    expiring: (name: string) => `${name}’s lease has run out.`,
    willDelete: (count: number) =>
      count === 0
        ? "No key is attached to it, so nothing will be deleted."
        : `Unless a keep-alive renews it, etcd will delete its ${count === 1 ? "key" : `${count} keys in one revision`}.`,
    revoking: "The leader revokes it through the Raft log, which deletes any keys attached to it.",
    notified: (names: string) => ` Watch events were sent to ${names}.`,
  },
  zh: {
    starting: "集群正在选举第一个领导者。",
    stalled: "etcdctl 正在等待。",
    sends: (who, what, member) => `${who} 把“${what}”发给 ${member}。`,
    unanswered: (who, what) => `${who} 的“${what}”没有得到答复。`,
    answered: (who, what, member) => `${member} 已答复 ${who} 的“${what}”。`,
    lost: (who, what) => `${who} 的“${what}”没有进入日志。`,
    inVain: (who, what) => `${who} 的“${what}”没有生效。`,
    ran: (who, what) => `${who} 执行了“${what}”。`,
    failed: (who, what) => `${who} 的“${what}”失败了。`,
    noRevision: "它进入了日志，但没有产生新的 revision。",
    ways: {
      write: "写入进入多数派的日志后才生效。",
      linearizable: "读取不进入日志。领导者会先确认自己仍是领导者。",
      local: "成员用自己现有的数据答复，结果可能是旧的。",
    },
    addRefused: "etcd 拒绝添加成员。",
    removeFirst: (ids) => `请先用“member remove”移除 ${ids}。宕机的成员仍会计入多数派的基数。`,
    unsettled: "成员之间必须已经连通 5 秒。",
    noLeaderDetail: "在多数派选出领导者之前，写入无法提交，租约也不会过期。",
    unknownOwner: "某客户端",
    earlierExpires: (name, time) => `${name} 先前的租约将在 ${time} 后过期。`,
    expires: (name, time) => `${name} 的租约将在 ${time} 后过期。`,
    faulty: {
      down: (name, time) => `${name} 已宕机，它的租约将在 ${time} 后过期。`,
      paused: (name, time) => `${name} 停顿了，它的租约将在 ${time} 后过期。`,
      isolated: (name, time) => `${name} 被隔离，它的租约将在 ${time} 后过期。`,
    },
    expiring: (name) => `${name} 的租约已到期。`,
    willDelete: (count) =>
      count === 0
        ? "它没有绑定任何键，所以不会删除数据。"
        : `如果没有续约，etcd 会${count === 1 ? "删除它的键" : `在同一个 revision 中删除它的 ${count} 个键`}。`,
    revoking: "领导者通过 Raft 日志撤销它，同时删除绑定的键。",
    notified: (names) => `监听事件已发给 ${names}。`,
  },
});
