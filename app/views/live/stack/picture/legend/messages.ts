import { defineMessages } from "../../../../../i18n/messages.ts";

const EN = {
  groups: {
    clients: "Clients and the store",
    raft: "Raft",
    time: "Time and numbers",
    services: "The example services",
  },
  lines: {
    counter: "The lock protects a shared counter outside etcd. Each holder reads it, and writes it back plus one.",
    padlock: "A padlock is only a client’s belief. The key in the green frame really holds the lock.",
    queue: "The oldest key goes first. Each waiting client watches the key just ahead of its own.",
    lease: "A key is deleted when its lease runs out. A renewal refills the bar, and is not in the log.",
    deleted: "A key that is struck out has just been deleted.",
    orphan: "An orphaned key was left behind by its client. It keeps its place until its lease ends.",
    wire: "A wire is a client’s connection. A client may use any member, and a follower forwards its writes.",
    broken: "This connection has broken, and its client has not used another yet.",
    leader: "The leader puts writes in order. Each election starts a new term.",
    ring: "A ring is a follower’s election timer. It drains when the leader’s heartbeats stop.",
    heartbeat: "An amber dot stands for heartbeats.",
    message: "While the run is paused, a grey dot is another message on its way. Click it to hold or drop it.",
    dashed: "A dashed entry is in this member’s log, but the member does not know that it is committed.",
    commit: "The entries before the commit bar are on a majority, so the member applies them to its own store.",
    trail: "The numbers on a blue trail are the steps under the headline.",
    holds: "The upper band of the timeline shows who held the lock.",
    leases: "The upper band of the timeline shows when there were leases, and how many.",
    leads: "The lower band shows who led. Violet is an election.",
    stale: "Pink is a former holder or leader that has not noticed. It turns red beside the real one.",
    index: "An index counts every entry of the log. A revision counts only the changes to keys, so the two differ.",
    token: "A fencing token is the revision that created the holder’s key, so a later holder has a greater one.",
    proxy: "proxy writes two settings under /config/, and watches /services/ to find the API servers.",
    servers: "api-1 and api-2 register their addresses, and renew their leases. api-1 also watches /config/.",
    forgetful: "api-3 never renews its lease, so its two keys expire after 10 s without any fault.",
  },
};

export type LegendLine = keyof typeof EN.lines;
export type LegendGroup = keyof typeof EN.groups;

export const LEGEND_MESSAGES = defineMessages({
  en: EN,
  zh: {
    groups: { clients: "客户端和存储", raft: "Raft", time: "时间和编号", services: "示例服务" },
    lines: {
      counter: "这把锁保护 etcd 之外的一个共享计数器。每个持有者读出它，加一后写回。",
      padlock: "挂锁只表示客户端自己的看法。绿框里的键才真正持有锁。",
      queue: "最早的键排在最前。每个等待的客户端监听紧挨在自己前面的键。",
      lease: "租约到期时，它的键会被删除。续约会把进度条补满，但不写入日志。",
      deleted: "被划掉的键刚刚被删除。",
      orphan: "已遗弃的键是客户端留下的。它会一直占着位置，直到租约结束。",
      wire: "连线是客户端的连接。客户端可以连任何成员，跟随者会转发它的写请求。",
      broken: "这个连接已经断开，客户端还没有使用别的连接。",
      leader: "领导者决定写入的顺序。每次选举都开始一个新任期。",
      ring: "圆环是跟随者的选举计时器。领导者的心跳停止后，它就开始减少。",
      heartbeat: "琥珀色的点表示心跳。",
      message: "暂停时，灰色的点是其他在途的消息。点击它可以挂起或丢弃。",
      dashed: "虚线条目已在这个成员的日志里，但它还不知道条目是否已提交。",
      commit: "提交线之前的条目已存到多数派，所以成员会把它们应用到自己的存储。",
      trail: "蓝色轨迹上的数字对应标题下的步骤。",
      holds: "时间线的上一条色带表示谁持有锁。",
      leases: "时间线的上一条色带表示何时有租约，以及有多少个。",
      leads: "下一条色带表示谁是领导者。紫色是选举。",
      stale: "粉色是还没察觉的前持有者或前领导者。与真正的那个并存时，它会变红。",
      index: "索引给日志的每个条目编号。revision 只给键的变更编号，所以两者不同。",
      token: "fencing token 是创建持有者的键的那个 revision，所以后来的持有者的 token 更大。",
      proxy: "proxy 在 /config/ 下写入两项设置，并监听 /services/ 来发现 API 服务器。",
      servers: "api-1 和 api-2 注册自己的地址，并不断续约。api-1 还监听 /config/。",
      forgetful: "api-3 从不续约，所以即使没有故障，它的两个键也会在 10 秒后到期。",
    },
  },
});
