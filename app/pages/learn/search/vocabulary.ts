/** The words that the search knows without reading any page, in both languages. */

/** Splits a text into lines, and each line at its commas. */
const groupsOf = (text: string): string[][] =>
  text
    .trim()
    .split("\n")
    .map((line) => line.split(", "));

/** Each line has the words for one idea. Queries and pages are both rewritten to its first. */
export const SYNONYMS = groupsOf(`
leader, master, primary, 领导者, 领导人, 领袖, 领导, 主节点, 主库
follower, 跟随者, 追随者, 从节点, 跟随
candidate, 候选者, 候选人, 竞选者
learner, non voting, nonvoting, 学习者
member, node, server, peer, machine, n1, n2, n3, n4, n5, 成员, 节点, 服务器, 机器
client, process, worker, instance, app, application, 客户端, 进程, 实例, 线程, 应用程序
holder, owner, hold, held, 持有者, 持有, 持锁
cluster, 集群
role, 角色, 身份
election, elect, reelect, reelection, 选举, 竞选, 选出
electable, be elected, be elected leader, 当选, 当选领导者
leader election, leaderelection, master election, 选主
vote, voter, ballot, 投票, 选票, 拉票, 邀票
split vote, tie, tied, draw, 平票, 瓜分, 分票, 平局
prevote, pre vote, 预投票, 预选举, 预选
term, epoch, 任期
random, randomize, randomise, randomly, jitter, 随机化, 随机
timeout, time out, timed out, deadline exceeded, 超时
heartbeat, heart beat, 心跳
timer, 定时器, 计时器
command, 命令, 指令
quorum, majority, more than half, 多数派, 大多数, 多数, 法定人数, 过半, 半数
minority, 少数派, 少数
log, 日志
entry, 条目, 日志项
index, indices, 索引
replication, replicate, sync, synchronize, 复制, 同步
commit, 提交
apply, applied, 应用到
state machine, fsm, 状态机
noop, no op, empty entry, blank entry, dummy entry, 空条目, 空日志, 空操作
snapshot, 快照
compaction, compact, 压缩
defrag, defragment, defragmentation, fragmentation, 碎片整理, 碎片
conflict, diverge, inconsistent, inconsistency, mismatch, 冲突, 不一致
overwrite, overwritten, truncate, 覆盖, 截断
behind, lag, catch up, 落后, 追赶, 滞后
stale, outdated, out of date, 陈旧, 过时
old, older, previous, earlier, prior, former, 之前, 以前, 先前, 旧
new, newly, 新
consensus, 共识, 一致性算法, 一致性协议
consistency, consistent, 一致性, 一致
linearizable, linearizability, strong consistency, strongly consistent, 线性一致性, 线性一致, 线性化, 强一致性, 强一致, 线性
serializable, 串行化, 串行
readindex, read index
appendentries, append entries
requestvote, request vote
safety, 安全性
safe, unsafe, reliable, trust, 安全, 可靠, 靠谱
completeness, 完整性, 完备性, 完全性
match, 匹配
property, 特性, 性质, 属性
restriction, 限制
figure, fig, 图
paper, 论文
crash, die, dying, dead, death, kill, down, oom, 宕机, 崩溃, 挂了, 挂掉, 挂, 死掉, 停机, 掉线, 下线
failure, fail, fault, outage, 故障, 失败
failover, fail over, switchover, 故障转移, 故障切换, 主从切换, 主备切换, 切主, 换主
transfer, hand over, handover, 转移, 转让, 禅让
restart, reboot, 重启
recover, recovery, restore, 恢复, 还原
tolerate, tolerance, tolerant, 容忍, 容错
available, availability, unavailable, 可用性, 高可用, 可用
partition, netsplit, net split, cut off, isolate, 分区, 隔离, 断网
network, 网络
split brain, splitbrain, dual leader, dual master, 脑裂, 双主
reconnect, rejoin, 重连, 重新加入
membership change, reconfiguration, configuration change, conf change, 成员变更, 配置变更, 节点变更
add, join, scale out, 添加, 增加, 新增, 加入, 扩容
remove, scale in, 移除, 缩容
odd, 奇数, 单数
even number, 偶数
two, both, 两个, 两台, 两
same time, at once, simultaneously, 同时
read, 读取, 读到, 读
write, wrote, written, put, 写入, 写
request, 请求
acknowledge, ack, confirm, 确认
key, 键
data, 数据
lose, lost, loss, forget, forgot, forgotten, 丢失, 丢, 失去, 忘记
miss, 漏掉, 错过, 遗漏
delete, deletion, del, 删除, 删
update, 更新
wal, write ahead log, 预写式日志, 预写日志
persist, persistence, persistent, durable, durability, 持久化, 落盘, 刷盘
disk, 磁盘, 硬盘
storage, store, 存储
database, db, 数据库
space, size, 空间, 大小, 容量
backup, back up, 备份
architecture, internals, components, 架构, 组件, 内部结构
mvcc, multiversion, multi version, 多版本
revision, rev, 修订版本, 修订号, 修订
create revision, createrevision, 创建版本
mod revision, modrevision, 修改版本
version, 版本号, 版本
history, historical, 历史
transaction, txn, 事务
cas, compare and swap, compare and set, 比较并交换
watch, watcher, subscribe, subscription, 监听器, 监听, 监视, 订阅
event, notification, notify, 事件, 通知
prefix, 前缀
configuration, config, 配置
lease, 租约, 租期
ttl, time to live, 过期时间, 存活时间, 有效期
expire, expiry, expiration, run out, 过期, 到期, 失效
renew, renewal, keepalive, keep alive, refresh, extend, 续约, 续租, 续期, 保活, 续命
watchdog, watch dog, 看门狗
automatic, auto, automatically, 自动
session, 会话
lock, mutex, 锁, 加锁, 上锁, 互斥锁
distributed, 分布式
mutual exclusion, exclusive, 互斥, 排他
acquire, 获取, 抢, 拿到, 获得
release, unlock, 释放, 解锁
deadlock, dead lock, 死锁
reentrant, re entrant, reentrancy, 可重入, 重入
fair, fairness, fifo, 公平
queue, 排队, 队列
wait, waiter, 等待
give up, gave up, abandon, 放弃
block, hang, hung, stuck, 阻塞, 卡住, 卡死
contention, contend, 竞争, 争抢
fencing, fence, 防护, 栅栏, 屏障
token, 令牌
pause, freeze, frozen, stall, stop the world, stw, 停顿, 卡顿, 暂停, 假死
gc, garbage collection, 垃圾回收
work, job, task, critical section, 业务, 任务, 临界区
finish, complete, 完成, 做完, 执行完
short, shortest, minimum, min, smallest, 最短, 最小, 多短
long, longer, 多长, 多久
herd, thundering herd, stampede, 羊群效应, 惊群效应, 惊群, 羊群
optimistic, occ, 乐观
pessimistic, 悲观
row lock, 行锁, 行级锁
advisory, 咨询, 建议性
table, 表
pool, pooler, 连接池
race, race condition, 竞态条件, 竞态
atomic, atomicity, 原子性, 原子
clock, ntp, 时钟, 系统时间
drift, skew, 漂移, 偏移, 偏差
jump, 跳变, 回拨
replica, slave, standby, 副本, 从库, 主从
asynchronous, async, 异步
sentinel, 哨兵
slow, slow down, latency, delay, 延迟, 慢
ephemeral, 临时
sequential, 顺序, 有序
service, 服务
discovery, discover, 发现
register, registry, registration, 注册中心, 注册
cron, cronjob, scheduled, nightly, 定时
idempotent, idempotency, 幂等
compare, comparison, 对比, 比较
choose, choice, pick, recommend, recommendation, 选型, 选择, 怎么选, 推荐
choose lock, which lock, what lock, best lock, 哪种锁, 哪个锁, 什么锁
test, 测试
inject, injection, 注入
debug, debugger, step through, 调试, 单步
code, listing, source code, 代码, 源码
api, interface, 接口
embed, iframe, 嵌入
slides, presentation, talk, ppt, powerpoint, keynote, 幻灯片, 演讲, 演示文稿
export, 导出
share, 分享
install, 安装
licence, license, 许可证, 开源协议
frequent, frequently, flapping, keeps changing, 频繁, 反复
animation, playback, 动画, 播放
image, picture, png, svg, 图片
deploy, 部署
performance, benchmark, 性能
grade, 批改, 评分, 判分, 打分
homework, assignment, 作业
student, 学生
challenge, exercise, quiz, 挑战, 练习, 习题
redirect, redirection, 重定向
flowchart, flow chart, 流程图
glossary, terminology, basic concepts, core concepts, 术语表, 术语, 词汇表, 名词解释, 基本概念词, 基本概念, 核心概念
redlock, red lock, 红锁
setnx, set nx
kubernetes, k8s, kube
postgresql, postgres, pgsql, pg
zookeeper, zoo keeper, zk
golang, go 语言
typescript, javascript, nodejs, node js, js, ts
`);

/** Neighbouring subjects that no page teaches, although one may mention them. */
export const NOT_COVERED = groupsOf(`
epaxos, viewstamped replication, gossip, crdt, vector clock, lamport clock, multi raft
byzantine, pbft, bft, blockchain, proof of work, 拜占庭, 区块链, 向量时钟, 逻辑时钟
two phase commit, three phase commit, 2pc, 3pc, saga, tcc, distributed transaction, 两阶段提交, 二阶段提交, 三阶段提交, 分布式事务
cap, cap theorem, cap 定理, cap 理论, cp or ap, base 理论, eventual consistency, 最终一致性
data sharding, consistent hashing, load balancing, rate limiting, message queue, 分片, 分库分表, 一致性哈希, 负载均衡, 限流, 消息队列
kafka, kraft, rabbitmq, rocketmq, consul, nacos, eureka, chubby, hazelcast, elasticsearch
data center, data centers, datacenter, datacenters, multi region, 两地三中心, 多机房, 跨机房
mysql, innodb, mongodb, cassandra, dynamodb, tikv, tidb, cockroachdb, spanner, redis cluster, memcached
tls, ssl, mtls, certificate, authentication, rbac, 证书, 认证, 鉴权
read write lock, rwlock, spinlock, spin lock, gap lock, 读写锁, 自旋锁, 间隙锁
`).flat();

/** These say that a query is a question, or asks for an explanation, but not what it is about. */
export const STOP_WORDS = `
a an the of s t to in on for with and or is are be been being do does did i my me we our it this that these those
how what whats why when where who which should can cannot must not no use used using about if happen happens will would
could there you your they their them get gets got really actually possible explain explained was were has have had its
at by from as so but any just ok still ever purpose point reason need needs mean means meaning difference between vs versus than
then into after before while during up out too very some all also please example examples tutorial understand make makes
mechanism overview introduction handle handles exactly don doesn didn isn won aren way ways
会 能 可以 怎样 怎么办 怎么样 是否 为啥 到底 有没有 会不会 能不能 是不是 的 了 是 吗 呢 我 我们 和 与 什么 怎么 如何 为什么 为何 应该 用
什么是 是什么 什么时候 机制 原理 详解 介绍 简介 讲解 解析 图解 浅析 分析 理解 教程 过程 流程 步骤 实现 问题 作用 区别 意思 含义 概念 使用
之后 以后 时候 一个 一下 这个 那个 哪些 需要 不能 还能 还是 或者 如果 但是 没有 进行 发生 出现 导致 情况 处理 解决 方案 方法 方式 请问
特点 相关 有关 关于 基本 基础 核心 底层 常见 具体 简单 保证 算法 协议 面试 面试题 八股文 interview 为 在 有 就 还 都 要 被 把 对 不 没 个 后 时 中 里 上 下 才 又 也 只 再 给 让 从 到 吧 啊 呀 啥 咋 太 很 多 少 做 该 谁 它 这 那
`
  .trim()
  .split(/\s+/);
