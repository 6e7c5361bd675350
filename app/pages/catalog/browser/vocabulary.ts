/**
 * The field's words for one idea, in both languages. A query with any of them finds the entries with any of them, and
 * first those that explain the idea, which may use none.
 */
export interface Topic {
  readonly words: readonly string[];
  readonly best: readonly string[];
}

/** Phrases are separated by commas, and entry ids by spaces. */
const topic = (words: string, best = ""): Topic => ({ words: words.split(", "), best: best.split(" ") });

export const TOPICS: readonly Topic[] = [
  topic(
    "distributed lock, distributed locking, distributed mutex, lock manager, dlm, 分布式锁",
    "pause-open-write which-lock compare lease fair-lock redis-lock transaction-lock is-my-lock-safe",
  ),
  topic(
    "split brain, splitbrain, two leaders, dual leader, dual master, two primaries, stale leader, 脑裂, 双主, 两个领导者",
    "minority stale-read job-election pause-open-write redisson-replica",
  ),
  topic("mutual exclusion, two holders, double lock, both think, 互斥, 两个持有者", "pause-open-write compare"),
  topic(
    "fencing token, fence token, epoch number, sequencer, 防护令牌, 隔离令牌, 栅栏令牌, 令牌",
    "fencing-token fence-the-read pause-open-write",
  ),
  topic(
    "kleppmann, martin kleppmann, antirez, ddia, designing data intensive applications",
    "pause-open-write fencing-token redis-lock",
  ),
  topic("redlock, red lock, 红锁", "redis-lock"),
  topic("thundering herd, herd effect, herd, stampede, 羊群效应, 惊群效应, 惊群, 羊群", "thundering-herd"),
  topic(
    "gc pause, garbage collection, gc, stop the world, stw, freeze, frozen, process pause, 垃圾回收, 停顿, 卡顿",
    "pause-open-write compare/pause",
  ),
  topic("network partition, netsplit, net split, partition, cut off, 网络分区, 网络隔离, 断网", "minority"),
  topic("quorum, majority, 多数派, 法定人数, 过半", "minority"),
  topic(
    "consensus, replicated state machine, state machine replication, 共识算法, 一致性算法, 共识",
    "first-election log-replication figure-8-paper",
  ),
  topic(
    "leader election, master election, 选主, 领导者选举, 选举",
    "first-election crash-the-leader job-election kubernetes-lease",
  ),
  topic(
    "failover, fail over, switchover, sentinel, patroni, 故障转移, 主从切换, 主备切换, 哨兵",
    "crash-the-leader redisson-replica postgres-lock-table",
  ),
  topic(
    "replication lag, replica lag, asynchronous replication, async replication, 异步复制, 主从延迟, 复制延迟",
    "redisson-replica postgres-lock-table redis-lock",
  ),
  topic("log replication, append entries, appendentries, 日志复制", "log-replication log-repair one-put"),
  topic(
    "catch up, far behind, fall behind, log conflict, conflicting entries, diverge, 追赶, 日志冲突",
    "log-repair figure-7",
  ),
  topic(
    "add a node, add a member, add a server, remove a node, remove a member, membership change, 成员变更, 扩容",
    "add-a-member",
  ),
  topic("entry committed, write committed, commit rule, 提交规则", "log-replication figure-8-paper"),
  topic("same term, one vote, 同一任期", "first-election"),
  topic("watch, watcher, 监听", "watch"),
  topic("figure 2, fig 2, figure2, 图 2", "paper/AppendEntries paper/RequestVote paper/currentTerm"),
  topic("figure 7, fig 7, figure7, 图 7", "figure-7"),
  topic("figure 8, fig 8, figure8, 图 8", "figure-8-paper figure-8 question/earlier-terms"),
  topic("figure 13, fig 13, figure13, 图 13", "paper/InstallSnapshot log-repair"),
  topic("figure 16, fig 16, figure16, 图 16", "control-election-timeout split-vote"),
  topic("no op, noop, empty entry, 空条目, 空日志", "no-op"),
  topic(
    "linearizability, linearizable, strong consistency, stale read, read index, readindex, 线性一致性, 线性一致, 强一致, 脏读",
    "stale-read",
  ),
  topic("prevote, pre vote, 预投票", "pre-vote"),
  topic("time to live, ttl, expiry, expiration, lease, 租约, 过期, 超时释放", "lease"),
  topic(
    "keep alive, keepalive, renewal, renew, watchdog, watch dog, 看门狗, 续约",
    "redisson-watchdog lease control-renewal",
  ),
  topic("heartbeat, heart beat, 心跳"),
  topic(
    "optimistic locking, optimistic concurrency, compare and swap, compare and set, cas, occ, 乐观锁",
    "version-column postgres-version",
  ),
  topic("pessimistic locking, pessimistic lock, select for update, row lock, 悲观锁, 行锁", "postgres-row-lock"),
  topic("advisory lock, 咨询锁, 建议锁", "postgres-pool"),
  topic("connection pool, pgbouncer, pooler, 连接池", "postgres-pool"),
  topic(
    "lost update, race condition, data race, 更新丢失, 丢失更新, 竞态条件, 竞态",
    "pause-open-write postgres-version version-column",
  ),
  topic("deadlock, dead lock, 死锁"),
  topic("reentrant, re entrant, reentrancy, two mutexes, 可重入, 重入"),
  topic("fair lock, fairness, fifo, starvation, 公平锁", "fair-lock"),
  topic(
    "clock skew, clock drift, clock jump, fast clock, ntp, time sync, 时钟漂移, 时钟跳变, 时钟回拨, 时钟偏移",
    "compare/clock-jumps compare/clocks",
  ),
  topic("mvcc, multiversion, 多版本", "revisions"),
  topic("write ahead log, wal, fsync, durability, 预写日志, 持久化", "one-put"),
  topic("service discovery, service registry, 服务发现, 注册中心, 服务注册", "service-discovery"),
  topic("kubernetes, k8s, kube", "kubernetes-lease"),
  topic("postgresql, postgres, pgsql, pg"),
  topic("zookeeper, zoo keeper, zk, curator", "thundering-herd"),
  topic("setnx, set nx", "redis-lock"),
  topic(
    "which lock, what lock, best lock, choose a lock, choosing a lock, recommendation, recommend, 选型, 怎么选, 如何选择, 哪种锁, 用什么锁",
    "which-lock compare",
  ),
  topic("versus, vs, comparison, compare locks, 对比, 比较", "compare"),
  topic(
    "cron job, cron, nightly job, scheduled job, scheduled task, run twice, exactly once, singleton, idempotent, idempotency, 定时任务, 重复执行, 幂等",
    "which-lock job-election",
  ),
  topic(
    "is my lock safe, test my, testing, test, fault injection, chaos, jepsen, report card, find a failure, 测试, 故障注入, 混沌, 成绩单",
    "is-my-lock-safe",
  ),
  topic("golang, go", "is-my-lock-safe"),
  topic("embed, iframe, slides, presentation, mkdocs, docusaurus, gif, 嵌入, 幻灯片, 演讲", "docs-and-talks"),
];
