/**
 * What a real etcd shows during the incidents of the lessons on running it. The messages, errors and metrics are those
 * of etcd 3.7.4 and its Raft library 3.7.0. The alerts are from `contrib/mixin` in etcd's repository.
 */
import type { Localized } from "../../../engine/api/replay.ts";

const DISK = "slow-disk";
const SITE = "lost-site";
const SPIKES = "latency-spikes";
const DEAF = "deaf-member";
const RESTART = "rolling-restart";
const REPLACE = "replace-a-member";
const ALL = [DISK, SITE, SPIKES, DEAF, RESTART, REPLACE] as const;

export type LessonId = (typeof ALL)[number];

interface Lesson {
  /** The id of the sandbox's ready incident. */
  readonly incident: string;
  /** What tells this incident apart from the others that share a sign. It must not answer the lesson's question. */
  readonly clue: Localized;
}

export const LESSONS: Readonly<Record<LessonId, Lesson>> = {
  [DISK]: {
    incident: "slow-disk",
    clue: ["One member’s fsyncs are slow, and its peers can reach it.", "某个成员的 fsync 很慢，但其他成员连得上它。"],
  },
  [SITE]: {
    incident: "lost-site",
    clue: ["All members of one site fall silent together.", "同一个站点的所有成员同时没了音讯。"],
  },
  [SPIKES]: {
    incident: "spikes",
    clue: ["All members are up, and their round trips jump at times.", "所有成员都在运行，但往返时间不时猛增。"],
  },
  [DEAF]: {
    incident: "deaf-member",
    clue: ["One member asks for votes again and again, and gets no answer.", "某个成员反复请求投票，却得不到应答。"],
  },
  [RESTART]: {
    incident: "rolling-restart",
    clue: ["It happens just when a member is stopped, and soon passes.", "恰好发生在停止成员的时候，很快就过去。"],
  },
  [REPLACE]: {
    incident: "replacement",
    clue: ["A member is dead, or was added and has not started.", "有成员已经宕机，或者已被添加却还没启动。"],
  },
};

export const isLessonId = (id: string): id is LessonId => Object.hasOwn(LESSONS, id);

export const SIGN_KINDS = ["log", "error", "metric", "alert"] as const;

export interface Sign {
  readonly kind: (typeof SIGN_KINDS)[number];
  /** Verbatim, without the parts that vary. */
  readonly text: string;
  /** The likeliest comes first. */
  readonly lessons: readonly LessonId[];
  readonly condition: Localized;
  /** Shorter or related wordings, which only the search uses. */
  readonly variants: readonly string[];
}

const signOf =
  (kind: Sign["kind"]) =>
  (text: string, lessons: readonly LessonId[], condition: Localized, ...variants: string[]): Sign => ({
    kind,
    text,
    lessons,
    condition,
    variants,
  });
const log = signOf("log");
const error = signOf("error");
const metric = signOf("metric");
const alert = signOf("alert");

/** Any Go program reports a timeout with these words. */
export const DEADLINE = error(
  "context deadline exceeded",
  ALL,
  [
    "The client’s own deadline passed first. It names no cause, and a write may still take effect.",
    "客户端自己的期限先到了。它不说明原因，写入仍可能生效。",
  ],
  "code = DeadlineExceeded",
);

/** The Go client wraps every error in this message. */
export const FAILED_CALL = error("retrying of unary invoker failed", ALL, [
  "The Go client logs this for each failed attempt, even if it does not retry. Read the line’s error field.",
  "Go 客户端每次尝试失败都会记下这一行，即使并不重试。请看这一行的 error 字段。",
]);

export const SIGNS: readonly Sign[] = [
  log(
    "slow fdatasync",
    [DISK],
    ["An fsync of the write-ahead log took over 1 s.", "预写日志的一次 fsync 超过了 1 秒。"],
  ),
  log(
    "leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk",
    [DISK],
    [
      "Two heartbeats to a follower were over two intervals apart. A very slow leader may be deposed before it logs this.",
      "发给某个跟随者的两次心跳相隔超过两个心跳间隔。非常慢的领导者可能还没记下这一行就下台了。",
    ],
    "failed to send out heartbeat",
    "server is likely overloaded",
  ),
  log(
    "apply request took too long",
    [DISK],
    [
      "Applying an entry or serving a read took over 100 ms, by default. A slow write-ahead log alone does not delay applying.",
      "应用一个条目或处理一次读取超过了 100 毫秒（默认值）。仅仅预写日志慢，并不会让应用变慢。",
    ],
    "read-only range request",
  ),
  log(
    "waiting for ReadIndex response took too long, retrying",
    [DISK, SITE, SPIKES, DEAF],
    [
      "A linearizable read has waited 500 ms for the leader to confirm its commit index.",
      "一次线性一致读等待领导者确认提交索引，已经等了 500 毫秒。",
    ],
    "waiting for ReadIndex response",
  ),
  log(
    "timed out waiting for read index response (local node might have slow network)",
    [SITE, DEAF, DISK],
    [
      "A linearizable read got no confirmation within the request timeout, 7 s by default.",
      "一次线性一致读在请求超时（默认 7 秒）之内没有得到确认。",
    ],
    "timed out waiting for read index",
  ),
  log(
    "ignored out-of-date read index response; local node read indexes queueing up and waiting to be in sync with leader",
    [DISK, SPIKES],
    ["A confirmation arrived for a read that had already ended.", "确认到达时，它对应的那次读取已经结束了。"],
    "ignored out-of-date read index",
  ),
  log(
    "prober detected unhealthy status",
    [SITE, SPIKES, REPLACE],
    ["The latest health probe of a peer failed.", "对某个成员的最近一次健康探测失败了。"],
  ),
  log(
    "peer became inactive (message send to peer failed)",
    [SITE, RESTART, REPLACE],
    ["Dialling, reading or writing failed for a peer that was connected.", "对一个原本连通的成员拨号、读或写失败了。"],
    "peer became inactive",
  ),
  log(
    "lost TCP streaming connection with remote peer",
    [RESTART, SITE, REPLACE],
    [
      "A stream of Raft messages was closed, as when the peer exits, or was silent for 5 s.",
      "一条 Raft 消息流被关闭了（比如对方退出），或者沉默了 5 秒。",
    ],
    "lost TCP streaming connection",
    "lost the TCP streaming connection",
  ),
  log(
    "failed to reach the peer URL",
    [SITE, REPLACE, RESTART],
    [
      "A request for a peer’s version or downgrade status failed. The leader asks regularly, and a joining member at its start.",
      "查询某个成员的版本或降级状态失败了。领导者会定期查询，新加入的成员在启动时查询。",
    ],
  ),
  log(
    "dropped internal Raft message since sending buffer is full",
    [SITE, SPIKES, DEAF],
    [
      "The queue of messages for a peer is full, because they are not leaving fast enough.",
      "发往某个成员的消息队列满了，因为消息发出得不够快。",
    ],
    "sending buffer is full",
  ),
  log(
    "stepped down to follower since quorum is not active",
    [SPIKES, SITE, DEAF, REPLACE],
    ["The leader heard from no majority for an election timeout.", "领导者在一个选举超时之内没有收到多数派的消息。"],
    "quorum is not active",
  ),
  log(
    "is starting a new election at term",
    [SPIKES, SITE, DEAF, DISK, RESTART, REPLACE],
    [
      "A member’s election timer fired, or the leader handed over to it.",
      "某个成员的选举定时器到期了，或者领导者把领导权移交给了它。",
    ],
    "became pre-candidate at term",
    "became candidate at term",
  ),
  log(
    "lease is not expired",
    [DEAF],
    [
      "A member ignored a request for its vote, because it has heard from its leader recently. No client’s lease is meant.",
      "某个成员忽略了投票请求，因为它最近收到过领导者的消息。这与客户端的租约无关。",
    ],
  ),
  log(
    "with higher term from",
    [DEAF, SPIKES, DISK, RESTART],
    [
      "A member received a later term and became a follower. If the message is a MsgAppResp, a follower has deposed its leader.",
      "某个成员收到了更高的任期，成为跟随者。如果消息是 MsgAppResp，就是跟随者让领导者下了台。",
    ],
  ),
  log(
    "failed to publish local member to cluster through raft",
    [SITE, REPLACE, DEAF],
    [
      "A starting member could not commit its name and URLs, usually for lack of a quorum. It serves no clients until it can.",
      "正在启动的成员无法提交自己的名字和 URL，通常是因为没有多数派。在成功之前，它不为客户端服务。",
    ],
    "failed to publish local member",
  ),
  log(
    "received signal; shutting down",
    [RESTART],
    [
      "The member got SIGTERM or SIGINT. SIGKILL leaves no line.",
      "成员收到了 SIGTERM 或 SIGINT。SIGKILL 不会留下任何日志。",
    ],
  ),
  log(
    "leadership transfer finished",
    [RESTART],
    [
      "The leader has handed over, at a graceful stop or on etcdctl move-leader.",
      "领导者完成了移交，起因是优雅停止或 etcdctl move-leader。",
    ],
    "leadership transfer starting",
  ),
  log(
    "leadership transfer failed",
    [RESTART],
    [
      "A stopping leader had no connected voter to hand over to, or the handover timed out.",
      "正在停止的领导者没有连通的投票成员可以移交，或者移交超时了。",
    ],
  ),
  log(
    "rejecting member add request; local member has not been connected to majority peers, reconfigure breaks active quorum",
    [REPLACE],
    [
      "The voters that have been connected for 5 s would be no majority of the larger cluster.",
      "已连通 5 秒的投票成员，在扩大后的集群里不够多数派。",
    ],
    "rejecting member add",
    "rejecting member remove",
  ),
  log(
    "rejecting promote learner: learner is not ready",
    [REPLACE],
    ["The learner’s log index is below 90% of the leader’s.", "学习者的日志索引还不到领导者的 90%。"],
    "rejecting promote learner",
  ),
  log(
    "sending database snapshot",
    [REPLACE],
    [
      "A member needs entries that the leader has compacted. If the message ends in “to client”, it is only a backup.",
      "某个成员需要的条目已被领导者压缩。如果消息以“to client”结尾，那只是一次备份。",
    ],
  ),

  error("etcdserver: request timed out", ALL, [
    "The member got no result within its request timeout, 7 s by default. A write may still take effect.",
    "成员在请求超时（默认 7 秒）之内没有得到结果。写入仍可能生效。",
  ]),
  error(
    "etcdserver: request timed out, possibly due to previous leader failure",
    [RESTART, DISK, SPIKES],
    [
      "A write timed out, and its member became the leader within two election timeouts of its start.",
      "写入超时了，而且接收它的成员在写入开始后的两个选举超时之内当上了领导者。",
    ],
    "possibly due to previous leader failure",
  ),
  error(
    "etcdserver: request timed out, possibly due to connection lost",
    [SITE, DEAF],
    [
      "A write timed out while its member had no steady connection to the leader or, as the leader, to a majority.",
      "写入超时了，其间接收它的成员与领导者的连接断过；如果它就是领导者，则是与多数派的连接断过。",
    ],
    "possibly due to connection lost",
  ),
  error(
    "etcdserver: no leader",
    [SITE, SPIKES, DEAF, REPLACE],
    [
      "A call that requires a leader, such as a lease’s keep-alive, reached a member that knows none.",
      "要求有领导者的调用（比如续约）到达了一个不知道领导者的成员。",
    ],
  ),
  error(
    "etcdserver: leader changed",
    [SPIKES, DISK, RESTART, DEAF],
    [
      "The leader changed while a linearizable read was waiting. It is safe to retry.",
      "线性一致读还在等待时，领导者换了。可以安全地重试。",
    ],
  ),
  error(
    "raft proposal dropped",
    [RESTART],
    [
      "Raft refused a write, for example at a leader that is handing over. The write has no effect.",
      "Raft 拒绝了写入，比如领导者正在移交。这次写入不会生效。",
    ],
  ),
  error(
    "etcdserver: unhealthy cluster",
    [REPLACE],
    [
      "After this membership change, the connected voters would be no majority. A learner is refused too.",
      "这次成员变更之后，连通的投票成员将不够多数派。添加学习者同样会被拒绝。",
    ],
  ),
  error(
    "etcdserver: re-configuration failed due to not enough started members",
    [REPLACE],
    [
      "After this membership change, the voters that have ever started would be no majority.",
      "这次成员变更之后，启动过的投票成员将不够多数派。",
    ],
    "not enough started members",
  ),
  error(
    "etcdserver: can only promote a learner member which is in sync with leader",
    [REPLACE],
    ["The learner has not caught up yet. Try again later.", "学习者还没有追上。请稍后再试。"],
    "which is in sync with leader",
  ),
  DEADLINE,
  FAILED_CALL,

  metric(
    "etcd_disk_wal_fsync_duration_seconds",
    [DISK],
    [
      "A histogram of the write-ahead log’s fsyncs. It rises on the slow member.",
      "预写日志 fsync 耗时的直方图。慢的成员上会升高。",
    ],
  ),
  metric(
    "etcd_disk_backend_commit_duration_seconds",
    [DISK],
    ["A histogram of the commits to the database file.", "数据库文件提交耗时的直方图。"],
  ),
  metric(
    "etcd_server_heartbeat_send_failures_total",
    [DISK],
    ["Counts the leader’s late heartbeats.", "领导者没能按时发出心跳的次数。"],
  ),
  metric(
    "etcd_server_has_leader",
    [SITE, SPIKES, DEAF, REPLACE],
    ["It is 0 while this member knows no leader.", "这个成员不知道领导者时，它是 0。"],
  ),
  metric(
    "etcd_network_peer_round_trip_time_seconds",
    [SPIKES],
    [
      "A histogram of the probes’ smoothed round trips. It is sampled every 30 s, so it can miss a short spike.",
      "探测的平滑往返时间的直方图。它每 30 秒采样一次，所以可能漏掉短暂的尖峰。",
    ],
  ),
  metric(
    "etcd_network_peer_sent_failures_total",
    [SITE, RESTART, REPLACE],
    ["Counts the messages that could not be sent, by peer.", "没能发出的消息数，按对方成员分别统计。"],
  ),
  metric(
    "etcd_server_leader_changes_seen_total",
    [SPIKES, DISK, DEAF, RESTART],
    ["Counts the new leaders that this member has seen.", "这个成员见到新领导者的次数。"],
  ),
  metric("etcd_server_proposals_failed_total", ALL, [
    "Counts this member’s writes that Raft refused, or that were given up before their result.",
    "这个成员上被 Raft 拒绝、或者没等到结果就被放弃的写入数。",
  ]),
  metric(
    "etcd_server_learner_promote_failures",
    [REPLACE],
    ["Counts the refused promotions, by reason.", "被拒绝的学习者提升次数，按原因分别统计。"],
  ),

  alert(
    "etcdHighFsyncDurations",
    [DISK],
    [
      "The 99th percentile of fsyncs is above 0.5 s for 10 minutes.",
      "fsync 耗时的第 99 百分位持续 10 分钟高于 0.5 秒。",
    ],
    "99th percentile fsync durations",
  ),
  alert(
    "etcdHighCommitDurations",
    [DISK],
    [
      "The 99th percentile of database commits is above 0.25 s for 10 minutes.",
      "数据库提交耗时的第 99 百分位持续 10 分钟高于 0.25 秒。",
    ],
    "99th percentile commit durations",
  ),
  alert(
    "etcdNoLeader",
    [SITE, DEAF, REPLACE],
    ["A member has known no leader for a minute.", "某个成员已经一分钟不知道领导者。"],
    "etcd cluster has no leader",
  ),
  alert(
    "etcdInsufficientMembers",
    [SITE, REPLACE],
    ["Prometheus has reached no majority of the members for 3 minutes.", "Prometheus 持续 3 分钟连不上多数成员。"],
    "insufficient members",
    "insufficient number of members",
  ),
  alert(
    "etcdMembersDown",
    [SITE, REPLACE],
    [
      "Prometheus or the other members have failed to reach a member for 20 minutes.",
      "Prometheus 或其他成员持续 20 分钟连不上某个成员。",
    ],
    "etcd cluster members are down",
  ),
  alert(
    "etcdMemberCommunicationSlow",
    [SPIKES],
    [
      "The 99th percentile of round trips is above 0.15 s for 10 minutes.",
      "往返时间的第 99 百分位持续 10 分钟高于 0.15 秒。",
    ],
    "member communication is slow",
  ),
  alert(
    "etcdHighNumberOfLeaderChanges",
    [SPIKES, DISK, DEAF, RESTART],
    ["The leader has changed at least 4 times in 15 minutes.", "15 分钟之内领导者至少换了 4 次。"],
    "high number of leader changes",
    "leader changes within the last",
  ),
  alert(
    "etcdHighNumberOfFailedProposals",
    ALL,
    [
      "Over 5 proposals a second have failed on a member for 15 minutes.",
      "某个成员持续 15 分钟每秒有超过 5 个提案失败。",
    ],
    "high number of proposal failures",
    "proposal failures within the last",
  ),
];
