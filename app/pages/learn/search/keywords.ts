/**
 * What each page is about, in words that its title may lack, by the id of its search entry. A word that has a line in
 * `vocabulary.ts` needs no translation or synonym here.
 */
export const KEYWORDS: Readonly<Record<string, string>> = {
  tour: "why a lock, race condition, shared counter, read-modify-write, introduction, getting started, beginner, 入门, 竞态条件, 为什么需要锁",
  "whole-stack": "etcd lock, lock on raft",
  "first-election": `raft, raft consensus, raft leader election, follower, follower state, candidate, follower role, candidate role, states, term, heartbeat,
    election timeout, requestvote, become leader, one vote per term, 状态转换`,
  "crash-the-leader":
    "raft leader crash, etcd leader crash, new leader election, failover, heartbeat timeout, high availability",
  "log-replication": `raft log replication, appendentries, entry committed, commit index, apply, replicated state machine,
    consensus, quorum write, raft consistency`,
  "log-repair": `log conflict, conflicting entries, follower behind, overwrite entries, snapshot, log compaction,
    installsnapshot, figure 13`,
  "figure-7": "log conflict, consistency check, nextindex, overwrite entries",
  "figure-8": "commit old term entries, commit rule, overwrite, 幽灵复现",
  "figure-8-paper": "commit old term entries, commit rule, overwrite",
  minority: "split brain, network partition, quorum, minority, two leaders, availability, checkquorum",
  "no-op": "new leader noop",
  "pre-vote": "disruptive member, reconnect, term inflation, flapping network",
  "split-vote": "random election timeout, two candidates, figure 16",
  "stale-read": `linearizable read, serializable read, consistent read, lease read, follower read, old leader read,
    consistency, dirty read, 脏读`,
  "vote-refused": "stale log, up to date log, vote denied, vote rejected, compare logs, safety, 拒绝投票",
  "add-a-member":
    "add member, remove member, replace member, new member cluster, joint consensus, promote learner, 联合共识",
  "one-put": `etcd, etcd architecture, inside an etcd member, api server, grpc, raft, wal, snapshot, mvcc store, boltdb, bbolt,
    backend, http server, flowchart, redirect to leader, fsync, persistence, write request, write path, etcd storage, 写流程`,
  "member-restart": "restart data loss, crash recovery, wal replay, fsync, persistence, durability, 重启, 宕机恢复",
  revisions: `revision, create_revision, mod_revision, version, key version, mvcc, etcd data model, key history,
    read old revision, compaction, tombstone, transaction, 数据模型`,
  watch:
    "etcd watch, watch events, watch prefix, watch from revision, missed events, configuration update, 配置中心, 推送",
  "lease-and-leader": "etcd lease, lease ttl, leader change, lease renewal, lease checkpoint",
  lease:
    "etcd lease, lease expiry, ttl, lease renewal, lease heartbeat, automatic renewal, grant, revoke, holder crash, automatic release, deadlock",
  "failure-detection": "heartbeat, health check, liveness, monitoring, 健康检查, 故障检测, 监控",
  "service-discovery": "service registration, register, 上下线",
  "job-election": "client leader election, etcd election, campaign, singleton, cron job, active standby, 主备",
  "transaction-lock":
    "etcd lock, etcd distributed lock, etcd transaction, cas, if then else, create_revision, atomic, lock flowchart",
  "fair-lock":
    "etcd lock, etcd distributed lock, queue, key prefix, lease heartbeat, starvation, lock contention, 饥饿",
  "pause-open-write": `distributed lock, gc pause, client pause, two holders, mutual exclusion, stale holder, lock expires,
    kleppmann, ddia, lost update, race`,
  fencing: "gc pause, client pause, late write, lost update, kleppmann",
  "fencing-token": "fencing, sequencer, monotonic token, stale write, stale holder, kleppmann, ddia, 单调递增",
  "fence-the-read": "read modify write, lost update, oversell, inventory, 库存, 超卖, 秒杀",
  "redis-lock": `redis lock, redis distributed lock, redlock, lua script, unique value, release own lock, antirez,
    kleppmann, 误删`,
  "zookeeper-lock":
    "zookeeper lock, zookeeper distributed lock, ephemeral sequential node, znode, curator, zookeeper watch",
  "version-column": "optimistic lock, optimistic concurrency, cas, version",
  "kubernetes-lease":
    "kubernetes lease, controller, operator, pod, two pods, two leaders, leaseduration, renewdeadline, failed to renew lease, 控制器",
  "postgres-lock-table": "database lock, postgresql failover, patroni, asynchronous replication",
  "postgres-pool": "postgresql advisory lock, connection pool, transaction pooling, session lock",
  "postgres-row-lock": "postgresql row lock, pessimistic lock, database lock, skip locked, nowait",
  "postgres-version": "database optimistic lock, version column, postgresql, race",
  "redisson-replica": "redis failover, lock lost, sentinel, replica, asynchronous replication, replication lag",
  "redisson-watchdog": "automatic renewal, lock renewal, rlock, trylock, reentrant lock, lockwatchdogtimeout",

  "question/leader-crashes":
    "raft leader failure, etcd leader crash, leader crash cluster recovers, leader unreachable",
  "question/unacknowledged-write": `write timeout, request timeout, write applied, write succeeded, go through, no response,
    uncommitted write, leader crash before commit, retry write, 未提交, 生效, 成功`,
  "question/no-op": "noop after election",
  "question/earlier-terms": "commit old term, old term log, current term, figure 8, count replicas, 当前任期",
  "question/two-leaders":
    "split brain, raft split brain, old leader, leader partition, two leaders same time, multiple leaders, 多个",
  "question/stale-candidate":
    "stale log win election, candidate log behind, missing entries, short log, stale member elected",
  "question/split-vote": "two candidates same time, same number of votes, no quorum of votes, random timeout, 票数相同",
  "question/odd-number":
    "even number, 3 or 5 members, three or five, 4 members, four, 2 members, cluster size, how many members, 几个, 几台",
  "question/quorum-lost":
    "quorum lost, two members crash, 2 of 3 down, three members, cluster unavailable, one member left, 三个",
  "question/stale-read": "read old data, read from follower, linearizable read, serializable read, latest data, 最新",
  "question/rejoining-member": "prevote, partitioned member comes back, higher term, disrupt leader",
  "question/ttl-restart": "lease reset, lease failover, lease leader crash, key does not expire, 重置",
  "question/shortest-lease": "minimum ttl, minimum lease, 1 second, milliseconds",
  "question/two-holders": "two holders, mutual exclusion, gc pause, guarantee, two clients acquire lock",
  "question/fencing-token": "stale holder",
  "question/holder-crashes": "client crash, holder crash, lock never released, deadlock, client exits",
  "question/work-outlasts-ttl":
    "work longer than ttl, lock expires, lock timeout, work not finished, still running, 执行, 提前",
  "question/redis-failover": "redis leader crash, lock lost, sentinel, replica",
  "question/redlock": "antirez, kleppmann, debate, criticism, production, 争议, 缺陷",

  "control-ttl": "choose ttl, lock ttl, lock timeout, lease duration, set ttl, 设置, 多少",
  "control-renewal": "renewal interval, automatic renewal, 间隔, 频率",
  "control-pause": "gc pause",
  "control-members": "cluster size, 3 or 5 members, even number",
  "control-crashes": "fault tolerance, tolerate failures, quorum size, 几个",
  "control-election-timeout": "figure 16, election timeout, heartbeat interval, tuning",
  "control-waiters": "herd",

  "which-lock": `choose lock, best lock, distributed lock, cron job, run twice, exactly once, idempotent, singleton, 哪种,
    重复执行`,
  "is-my-lock-safe": `test lock, check lock, verify, find bugs, fault injection, chaos, jepsen, lockstep explore, test go program,
    golang, python, 混沌, 检查, 验证`,
  "docs-and-talks": "embed, slides, blog, mkdocs, docusaurus, gif, video, animation, 动画, 博客",
  compare:
    "compare locks, distributed lock, etcd vs zookeeper, redis vs zookeeper, redis vs etcd, pros and cons, 优缺点",
  "compare/clock-jumps": "clock jump, clock drift",
  "compare/clocks": "clock drift",
  "challenge=blind-release": "delete another client's lock, release wrong lock, 误删, 别人的锁",

  "paper/AppendEntries": "figure 2, rpc",
  "paper/RequestVote": "figure 2, rpc",
  "paper/ElectionSafety": "raft safety, safety property, 选举安全性",
  "paper/LeaderAppendOnly": "safety property, 领导者只追加, 只附加",
  "paper/LogMatching": "log matching property, safety property",
  "paper/LeaderCompleteness": "leader completeness property, safety property",
  "paper/StateMachineSafety": "raft safety, safety property",

  "lock/etcd-mutex": "etcdctl lock, concurrency mutex, etcd distributed lock",
  "lock/zookeeper": "curator, zookeeper session",
  "listing/go": "golang, clientv3, clientv3 concurrency, go-redis, go-zookeeper, pgx",
  "listing/java": "jetcd, jedis, jdbc, spring",
  "listing/typescript": "etcd3",
  "listing/cli": "bash script, etcdctl, redis-cli, zkcli, 命令行",

  "docs/guides/challenges/": "write a challenge, teacher, classroom, homework, 出题, 教学, 老师",
  "docs/guides/check-your-lock/": "check lock code, find bugs, ioredis, 检查",
  "docs/guides/debugging-a-lock/": "debugger, breakpoint, 断点",
  "docs/guides/disaster-recovery/": "disaster recovery, etcd operations, troubleshooting, 灾难恢复, 灾备, 运维, 排查",
  "docs/guides/disaster-recovery/#database-space-exceeded":
    "defrag, compaction, shrink database size, quota, nospace alarm, disk full, 配额, 告警, 满了",
  "docs/guides/disaster-recovery/#quorum-loss": "restore snapshot, backup, recover cluster",
  "docs/guides/disaster-recovery/#wiped-disk": "data directory lost, replace member, 数据目录, 损坏",
  "docs/guides/disaster-recovery/#slow-disk": `slow fsync, etcd slow, apply request took too long, frequent leader election,
    frequent leader failover, leader frequent, slow disk heartbeat timeout`,
  "docs/guides/etcd-sandbox/": "etcd playground, try etcdctl, 沙盒, 在线",
  "docs/guides/explaining-a-run/": "what if, branch, 分支",
  "docs/guides/fault-injection/": "fault injection, chaos",
  "docs/guides/finding-failures/": "counterexample, report card, 寻找反例, 成绩单",
  "docs/guides/installing/":
    "install, install cli, deploy, self host, offline, works offline, npm, licence, 离线, 命令行工具",
  "docs/guides/locks/": "lock sandbox, 沙盒",
  "docs/guides/marking/": "grade homework, grade students, teacher, gradebook, csv, 成绩, 老师",
  "docs/guides/own-cluster/": "availability zone, data center, region, topology, 可用区, 机房, 站点",
  "docs/guides/incidents/": "postmortem, outage, SIGTERM, 事故, 故障演练, 滚动重启",
  "docs/guides/publishing/": "slides, embed, export gif, export video, export image, captions, 字幕, 视频",
  "docs/guides/raft-exercise/": "练习, 习题, 初始日志",
  "docs/guides/real-clients/": "gateway, 网关, 真实客户端",
  "docs/guides/sandbox/": "raft sandbox, raft visualization, simulator, playground, 沙盒, 可视化, 模拟器",
  "docs/guides/testing-lock-code/": "unit test, test lock code, 单元测试",
  "docs/reference/etcdctl/": "etcdctl commands, 命令",
  "docs/reference/controls/": "keyboard shortcuts, 快捷键",
  "docs/reference/controls/#speed":
    "animation speed, slow animation, slow motion, animation too fast, 速度, 太快, 慢放",
  "docs/reference/glossary/#related-protocols": "raft vs paxos, raft vs zab, multi paxos",
  "docs/reference/controls/#the-sandbox": "leader transfer",
  "docs/reference/glossary/": "glossary, etcd glossary, raft glossary, definitions, translations, 翻译",
};

/** The story that leads if a query is only one of these broad subjects, which many pages mention. */
export const INTRODUCTIONS: Readonly<Record<string, readonly string[]>> = {
  "first-election": ["vote", "raft", "consensus", "raft consensus", "election", "leader election"],
  "one-put": ["etcd"],
  "pause-open-write": ["lock", "distributed lock"],
  lease: ["lease"],
  "thundering-herd": ["herd"],
};
