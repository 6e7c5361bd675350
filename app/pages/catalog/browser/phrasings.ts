/** The ways in which people ask each of the common questions, in both languages. */

/** Matches any of the comma-separated patterns. English matches whole words, and `*` stands for any ending. */
function anyOf(patterns: string): RegExp {
  const alternatives = patterns
    .split(/,\s+/)
    .map((pattern) => (/\p{Script=Han}/u.test(pattern) ? pattern : `\\b${pattern.replaceAll("*", "[a-z]*")}\\b`));
  return new RegExp(alternatives.join("|"), "gu");
}

const LEADER = anyOf("leader*, master*, primary, 领导者?, 主节点");
const MEMBER = anyOf(
  "members?, nodes?, servers?, followers?, clusters?, peers?, machines?, etcd, raft, 节点, 成员, 服务器, 集群, 台",
);
const CLIENT = anyOf(
  "clients?, hold*, owner*, process*, worker*, pods?, threads?, apps?, applications?, services?, instances?, machines?, 机器, 应用, 实例, 客户端, 持有者?, 持锁, 进程, 线程, 服务(?!器)",
);
const LOCK = anyOf("(un|dead)?lock*, mutex*, setnx, 锁");
const LEASE = anyOf("leases?, ttls?, time to live, 租约, 租期");
const WRITE = anyOf(
  "writ*, entry, entries, puts?, requests?, commands?, proposals?, logs?, values?, replicat*, data, keys?, txn, transactions?, 写入?, 条目, 日志, 请求, 数据",
);
const COMMIT = anyOf(
  "commit*, appl(y|ied), succe*, effect, persist*, stored, saved, written, (go|goes|went) through, 提交, 生效, 成功",
);
const ELECTION = anyOf(
  "(re)?elect*, vot*, candidates?, wins?, becomes? (the |a )?leader, 选举, 当选, 选票, 投票, 候选., 成为, 选主",
);
const CRASH = anyOf(
  "crash*, die[sd]?, dead, down, fail(s|ed|ures?)?, kill*, offline, exit*, terminat*, 退出, gone, unreachable, unavailable, oom, power, 断电, 掉线, 死[了掉], 宕机, 崩溃, 挂[了掉]?, 故障, 坏",
);
const FAILOVER = anyOf(
  "fail ?over*, switch*, promot*, new leader, leader* chang*, 切换, 切主, re ?election, 重新选[主举], 换主, 故障转移, 新.?领导者?",
);
const EXPIRY = anyOf("expir*, time[sd]? ?out, runs? out, ttl, 过期, 超时, 到期");
const LOSS = anyOf("los(e|es|t|s|ing), surviv*, 丢失?, 失去, 失效");
const QUORUM = anyOf(
  "quorum, majority, half, most, (\\d|one|two|three) (out )?of (my |our |the )?(\\d|three|five), 多数派?, 半数, 过半, 一半, [挂坏][了掉]?[两二三23]",
);
const SEVERAL = "(two|2|both|multiple|several|dual|more than one)( [a-z]+)?";
const REDIS = anyOf("redis*, sentinel, 哨兵");
const PARTITION = anyOf("partition*, isolat*, cut off, minority, 分区, 隔离, 少数派");
const UNANSWERED = anyOf(`unack*, uncommitted, unconfirmed, time[sd]? ?out, deadline, errors?, 报错,
  (no|not|never|without|before)( [a-z]+){0,3} (ack*|respon*|reply*|replie[sd]|answer*|confirm*|commit*), 超时, [没未].{0,4}(确认|响应|回复|提交)`);
const RESET = anyOf("reset*, restart*, refresh*, exten*, starts? over, back, longer, 重置, 刷新, 重新计时, 延长, 变长");

/** A query asks a question if it matches every pattern of one phrasing. Of several, the earlier question wins. */
export const PHRASINGS: Readonly<Record<string, readonly (readonly RegExp[])[]>> = {
  "no-op": [[anyOf("no ?ops?, (empty|blank|dummy) (log )?(entry|entries|command), 空的?(条目|日志|操作)")]],
  "earlier-terms": [
    [
      anyOf(
        "(previous|earlier|old|older|prior|past|own|current) terms?, (当前|之前|以前|旧|前一个|上一个)的? ?(任期|term), 前任",
      ),
      COMMIT,
    ],
    [QUORUM, WRITE, anyOf("not (yet )?committed, overwrit*, 覆盖")],
  ],
  redlock: [
    [
      anyOf("red ?lock, 红锁"),
      anyOf(
        "(un)?safe*, correct*, reliable, wrong, broken, problems?, trust*, flaw*, should, production, critic*, 靠谱, 争议, 安全, 可靠, 问题, 缺陷",
      ),
    ],
  ],
  "redis-failover": [
    [REDIS, LOCK, FAILOVER],
    [REDIS, LOCK, LEADER, CRASH],
    [REDIS, LOCK, anyOf("replica*, slaves?, sentinel, 哨兵, 主从")],
  ],
  "fencing-token": [[anyOf("fencing, 令牌"), anyOf("why, what, how, need*, 什么, 作用, 需要")]],
  "shortest-lease": [
    [
      LEASE,
      anyOf(
        "short*, minim*, min, small*, low*, less than, sub ?second, milliseconds?, \\d* ?ms, (1|one) ?s(econd)?, 最[短小低], 多短, 小于, 下限, 毫秒",
      ),
    ],
  ],
  "ttl-restart": [
    [LEASE, FAILOVER],
    [anyOf("keys?, leases?, 租约"), EXPIRY, ELECTION],
    [LEASE, RESET, LEADER],
    [LEASE, RESET, ELECTION],
    [LEASE, LEADER, CRASH],
    [LEASE, anyOf("reset*, 重置"), anyOf("why, 为什么")],
  ],
  "work-outlasts-ttl": [
    [
      LOCK,
      EXPIRY,
      anyOf(
        "(the|my|still) work*, jobs?, tasks?, finish*, while, during, middle, processing, running, 处理, longer, critical section, 业务, 任务, 执行, 没做完",
      ),
    ],
  ],
  "two-holders": [
    [LOCK, anyOf("mutual exclusion, exclusive, 互斥"), anyOf("guarantee*, ensur*, always, 保证")],
    [LOCK, anyOf(`${SEVERAL} (clients|holders|owners|processes|workers|pods|instances), 同时(持有|拿到|获得|获取)`)],
    [LOCK, anyOf("gc, paus*, garbage collection, 停顿"), anyOf("can, what, why, 吗, 怎")],
  ],
  "holder-crashes": [[LOCK, CLIENT, CRASH]],
  "odd-number": [
    [MEMBER, anyOf("fourth, 4th, sixth, 第[四4]")],
    [anyOf("odd, even number*, 奇数, 偶数, 单数"), MEMBER],
    [
      MEMBER,
      anyOf(
        "(3|three) or (5|five), (with|run|use|just|only) (2|two|4|four) (nodes|members|servers), (2|two|4|four) (node|member), [3三].{0,3}或.{0,2}[5五]",
      ),
    ],
    [MEMBER, anyOf("how many, size, 几[个台], 多少"), anyOf("should, need*, recommend*, best, 推荐, 部署, 合适")],
    [MEMBER, anyOf("4, four, 6, six, 四"), anyOf("3, three, 5, five, why, 三, 为什么")],
  ],
  "stale-read": [
    [
      anyOf("read*, 读"),
      anyOf(
        "stale, old (data|values?), outdated, latest, local*, 本地, consisten*, lineariz*, 一致, followers?, 旧, 过期, 最新",
      ),
      anyOf("can, do, does, why, is, are, how, 吗, 会, 为什么, 如何"),
    ],
  ],
  "rejoining-member": [
    [
      anyOf(
        "rejoin*, flaky, flapping, unstable, isolated, partitioned, 抖动, reconnect*, comes? back, 重新加入, 恢复, 重连",
      ),
      anyOf("elections?, terms?, disrupt*, steps? down, 选举, 任期"),
    ],
    [anyOf("pre ?vote, 预投票"), anyOf("why, what, 什么, 作用")],
  ],
  "two-leaders": [
    [
      anyOf("(old|stale|deposed|former) leader, [旧老]的? ?(领导者?|leader)"),
      anyOf("still, keeps?, know*, thinks?, back, 还, 仍, 恢复"),
    ],
    [anyOf(`${SEVERAL} leaders?, [两多]个 ?(领导者?|leader|主)`)],
    [anyOf("split ?brain, 脑裂"), MEMBER],
    [LEADER, PARTITION],
    [anyOf("raft"), anyOf("network partitions?, 网络分区")],
  ],
  "stale-candidate": [
    [LEADER, WRITE, COMMIT, anyOf("guarantee*, ensur*, all, 保证, 所有")],
    [
      ELECTION,
      anyOf("logs?, entry, entries, followers?, nodes?, candidates?, 日志, 条目, 节点"),
      anyOf(
        "fewer, 日志.?[少短], 不全, stale, outdated, behind, lack*, missing, lag*, shorter, up to date, 落后, 缺少, 旧",
      ),
    ],
  ],
  "split-vote": [
    [ELECTION, anyOf("tied?, ties, same (time|number), equal, draw, simultaneous*, split, 同时, 瓜分, 相同")],
    [anyOf("random*, 随机"), anyOf("timeouts?, timers?, 超时")],
    [anyOf("平票")],
    [ELECTION, anyOf("nobody, no one, no candidate, neither, 没有?人, 都没")],
  ],
  "unacknowledged-write": [
    [WRITE, UNANSWERED, COMMIT],
    [LEADER, CRASH, UNANSWERED, WRITE],
    [LEADER, CRASH, anyOf("before( [a-z]+){0,3} (commit*|reply*|ack*), 提交之?前")],
  ],
  "quorum-lost": [
    [QUORUM, CRASH],
    [QUORUM, LOSS],
    [anyOf("(without|no) (a )?quorum")],
    [MEMBER, anyOf("only, 只"), anyOf("alive, left, remain*, 剩, 存活")],
    [anyOf("how many, 几, 多少"), MEMBER, CRASH],
  ],
  "leader-crashes": [[LEADER, CRASH]],
};

/** Words that place a query in this field, whatever else it says. "Leader", "lease" and "lock" do not. */
export const JARGON = anyOf(`raft, etcd*, redis*, redlock, ttl, quorum, clusters?, followers?, entry, entries,
  distributed, mutex, fencing tokens?, no ?op, pre ?vote, oom, gc, timeouts?, context deadline, 节点, 集群, 分布式, 日志, 死锁, 宕机, 请求, 客户端, 任期, 分区, commit(ted)?, \\d+ ?ms`);

/** An answer that does not mention the system or feature that a query names is about something else. */
export const SUBJECTS = anyOf(`redis, zookeeper, postgres*, mysql, mongo*, kafka, paxos, zab, consul, cassandra,
  elasticsearch, dns, dhcp, tcp, git, watch*, snapshots?, backups?, 快照, 备份`);

/** The answers about locks in general hold for Redis too. */
export const ALSO_ABOUT_REDIS = ["two-holders", "fencing-token", "holder-crashes", "work-outlasts-ttl", "redlock"];
