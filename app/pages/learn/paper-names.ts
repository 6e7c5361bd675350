/** The names in Figures 2, 3 and 13 of the Raft paper, as search results: a definition that links to a story or a challenge. */
import { PAPER_NAME } from "./search/ids.ts";
import type { PageEntry } from "./rows.tsx";

type Definition = readonly [name: string, path: string, english: string, chinese: string];

const ELECTION = "?story=first-election";
const VOTE = "?story=vote-refused&scene=3";
const APPEND = "?story=log-replication&scene=2";
const COMMIT = "?story=log-replication&scene=4";
const APPLY = "?story=log-replication&scene=5";
const REPAIR = "?story=figure-7";
const SNAPSHOT = "?story=log-repair&scene=7";

const FIGURE_2: readonly Definition[] = [
  [
    "currentTerm",
    ELECTION,
    "The highest term that a server has seen. It is stored on disk, and never decreases.",
    "服务器见过的最大任期。它保存在磁盘上，只增不减。",
  ],
  [
    "votedFor",
    ELECTION,
    "The candidate that got this server’s vote in the current term. It is stored on disk, so a restart allows no second vote.",
    "本任期内得到这台服务器选票的候选者。它保存在磁盘上，所以重启后也不能再投一票。",
  ],
  [
    "log",
    APPEND,
    "A server’s entries, numbered from 1. Each has a command, and the term in which a leader created it.",
    "服务器的条目列表，从 1 开始编号。每个条目包含一条命令和创建它时的任期。",
  ],
  [
    "commitIndex",
    COMMIT,
    "The index up to which a server knows its log to be committed. It is volatile, so a restart may lower it.",
    "服务器已知的已提交条目的最大索引。它是易失状态，重启后可能变小。",
  ],
  [
    "lastApplied",
    APPLY,
    "The index up to which a server’s state machine has executed the log. It follows commitIndex.",
    "状态机已执行到的日志索引。它跟随 commitIndex 前进。",
  ],
  [
    "nextIndex",
    REPAIR,
    "The leader’s guess of which entry a follower needs next. It starts after the leader’s last entry, and moves back on a mismatch.",
    "领导者对跟随者下一个所需条目的猜测。它从领导者的日志末尾之后开始，不匹配就回退。",
  ],
  [
    "matchIndex",
    COMMIT,
    "The index up to which a follower has confirmed that its log matches the leader’s. The leader commits by these values.",
    "跟随者已确认与领导者一致的最大索引。领导者据此决定提交。",
  ],
  [
    "AppendEntries",
    APPEND,
    "The RPC with which a leader replicates its log. Without entries, it is a heartbeat.",
    "领导者用来复制日志的 RPC。不带条目时就是心跳。",
  ],
  [
    "term",
    ELECTION,
    "A numbered period with at most one leader. Every RPC and reply carries its sender’s currentTerm.",
    "任期：最多只有一个领导者的一段时间。每个 RPC 和回复都带有发送者的 currentTerm。",
  ],
  [
    "leaderId",
    APPEND,
    "The sender of AppendEntries or InstallSnapshot. It tells a follower where to send clients.",
    "AppendEntries 或 InstallSnapshot 的发送者。跟随者据此把客户端转给领导者。",
  ],
  [
    "prevLogIndex",
    REPAIR,
    "In AppendEntries, the index just before the new entries. A follower without an entry there refuses.",
    "AppendEntries 中新条目之前的那个索引。跟随者在该处没有条目就会拒绝。",
  ],
  [
    "prevLogTerm",
    REPAIR,
    "In AppendEntries, the term of the entry at prevLogIndex. A follower with another term there refuses.",
    "AppendEntries 中 prevLogIndex 处条目的任期。跟随者在该处的任期不同就会拒绝。",
  ],
  [
    "entries",
    APPEND,
    "In AppendEntries, the part of the log that the follower is to store.",
    "AppendEntries 中要求跟随者保存的那段日志。",
  ],
  [
    "leaderCommit",
    APPLY,
    "In AppendEntries, the leader’s commitIndex, from which a follower learns what it may apply.",
    "AppendEntries 中领导者的 commitIndex，跟随者由此得知可以应用哪些条目。",
  ],
  [
    "success",
    REPAIR,
    "The reply to AppendEntries. It is false if the sender’s term is old, or the logs differ at prevLogIndex.",
    "AppendEntries 的回复。发送者任期过旧，或日志在 prevLogIndex 处不一致时为 false。",
  ],
  [
    "RequestVote",
    ELECTION,
    "The RPC with which a candidate asks each other server for its vote.",
    "候选者向其他服务器请求投票的 RPC。",
  ],
  [
    "candidateId",
    ELECTION,
    "The sender of RequestVote. A server that grants its vote stores this in votedFor.",
    "RequestVote 的发送者。投票的服务器把它记入 votedFor。",
  ],
  [
    "lastLogIndex",
    VOTE,
    "In RequestVote, where the candidate’s log ends. If the last terms are equal, a voter with a longer log refuses.",
    "RequestVote 中候选者日志的末尾索引。末尾任期相同时，日志更长的服务器会拒绝。",
  ],
  [
    "lastLogTerm",
    VOTE,
    "In RequestVote, the term of the candidate’s last entry. A voter whose log ends in a newer term refuses.",
    "RequestVote 中候选者最后一个条目的任期。日志末尾任期更新的服务器会拒绝。",
  ],
  [
    "voteGranted",
    VOTE,
    "The reply to RequestVote. It is false if the candidate’s term or log is behind, or another candidate has the vote.",
    "RequestVote 的回复。候选者的任期或日志落后，或选票已投给别人时为 false。",
  ],
];

const FIGURE_3: readonly Definition[] = [
  [
    "Election Safety",
    "?challenge=two-leaders",
    "At most one leader is elected in a term.",
    "选举安全性：一个任期内最多选出一个领导者。",
  ],
  [
    "Leader Append-Only",
    "?story=figure-7",
    "A leader only appends to its log. It never overwrites or deletes its own entries.",
    "领导者只追加：领导者只向自己的日志追加条目，从不覆盖或删除。",
  ],
  [
    "Log Matching",
    "?story=log-repair",
    "If two logs have an entry with the same index and term, they are identical up to that index.",
    "日志匹配：如果两份日志中有索引和任期都相同的条目，那么到该索引为止，它们完全相同。",
  ],
  [
    "Leader Completeness",
    "?story=vote-refused",
    "An entry that is committed in one term is in the log of the leader of every later term.",
    "领导者完整性：在某个任期提交的条目，一定在之后每个任期的领导者的日志中。",
  ],
  [
    "State Machine Safety",
    "?story=figure-8-paper",
    "Once a server has applied an entry at an index, no server applies a different entry at that index.",
    "状态机安全性：一台服务器在某个索引应用了条目之后，任何服务器都不会在该索引应用不同的条目。",
  ],
];

const FIGURE_13: readonly Definition[] = [
  [
    "InstallSnapshot",
    SNAPSHOT,
    "The RPC with which a leader sends its snapshot, if it has discarded entries that a follower needs.",
    "跟随者所需的条目已被丢弃时，领导者用来发送快照的 RPC。",
  ],
  [
    "lastIncludedIndex",
    SNAPSHOT,
    "In InstallSnapshot, the index of the last entry that the snapshot covers.",
    "InstallSnapshot 中快照涵盖的最后一个条目的索引。",
  ],
  [
    "lastIncludedTerm",
    SNAPSHOT,
    "In InstallSnapshot, the term of the entry at lastIncludedIndex, for the next consistency check.",
    "InstallSnapshot 中 lastIncludedIndex 处条目的任期，用于下一次一致性检查。",
  ],
  [
    "offset",
    SNAPSHOT,
    "In InstallSnapshot, a chunk’s position in the snapshot. Lockstep sends a snapshot as one message.",
    "InstallSnapshot 中分块在快照里的位置。Lockstep 用一条消息发送整个快照。",
  ],
  [
    "data",
    SNAPSHOT,
    "In InstallSnapshot, the bytes of one chunk. Lockstep sends a snapshot as one message.",
    "InstallSnapshot 中一个分块的字节。Lockstep 用一条消息发送整个快照。",
  ],
  [
    "done",
    SNAPSHOT,
    "In InstallSnapshot, whether this chunk is the last. Lockstep sends a snapshot as one message.",
    "InstallSnapshot 中表示这是否为最后一个分块。Lockstep 用一条消息发送整个快照。",
  ],
];

function entriesOf(figure: number, definitions: readonly Definition[]): PageEntry[] {
  return definitions.map(([name, path, ...text]) => ({
    id: PAPER_NAME + name.replaceAll(/\W/g, ""),
    path,
    kind: "definition",
    title: ({ inFigure }) => inFigure(name, figure),
    about: ({ of }) => of(text),
  }));
}

export const paperEntries = (): PageEntry[] => [
  ...entriesOf(2, FIGURE_2),
  ...entriesOf(3, FIGURE_3),
  ...entriesOf(13, FIGURE_13),
];
