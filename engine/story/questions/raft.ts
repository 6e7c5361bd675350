/** Questions about the Raft algorithm. */
import { N1, N2, N3, N5 } from "../../run/cases/case.ts";
import { always, never } from "../claims.ts";
import { all } from "../facts.ts";
import { commitIndex, confirmed, copies, down, hasLog, LEADERLESS, leads } from "../scripts/facts.ts";
import type { Question } from "./question.ts";

export const RAFT_QUESTIONS: readonly Question[] = [
  {
    id: "leader-crashes",
    title: ["What happens when the leader crashes?", "领导者宕机后会发生什么？"],
    answer: [
      "Its heartbeats stop, and the first follower whose election timeout runs out starts a new term and asks for votes. It becomes leader once a majority has voted for it, and until then no write can commit.",
      "心跳停止，最先选举超时的跟随者开始新的任期并请求投票。得到多数票后它成为领导者，在此之前任何写入都无法提交。",
    ],
    run: { story: "crash-the-leader", scene: 3 },
    claims: [all(LEADERLESS, { is: "asks", term: 2 }), all({ is: "leads", term: 2 }, { is: "elected", votes: 3 })],
  },
  {
    id: "unacknowledged-write",
    title: ["Can a write that was never acknowledged still commit?", "没有得到确认的写入还会被提交吗？"],
    answer: [
      "Yes: if the leader replicates an entry and crashes before it replies, a new leader that has the entry commits it. A timeout therefore means that the outcome is unknown, so a retry must be safe to apply twice.",
      "会：如果领导者复制了条目，却在回复之前宕机，拥有该条目的新领导者会提交它。所以超时只表示结果未知，重试必须是幂等的。",
    ],
    run: { story: "log-replication", scene: 6 },
    claims: [
      all(down(N1), { is: "applied", who: N2, entry: "x" }, { is: "applied", who: N3, entry: "x" }),
      never(confirmed("x")),
    ],
  },
  {
    id: "no-op",
    title: ["Why does a new leader write a no-op?", "新领导者为什么要写一个空条目？"],
    answer: [
      "A new leader does not know which entries of earlier terms are committed, and may not commit them by counting replicas. Committing an empty entry of its own term commits everything before it, so the leader can answer reads without waiting for a client’s write.",
      "新领导者不知道之前任期的哪些条目已经提交，也不能靠数副本来提交它们。提交一个本任期的空条目，之前的条目就随之提交，领导者不必等客户端写入就能回答读请求。",
    ],
    run: { story: "no-op", scene: 4 },
    claims: [
      all(leads(N2), copies("x", 3), commitIndex(N2, 1)),
      all(hasLog(N2, [1, 1, 2]), commitIndex(N2, 3)),
      { is: "call", does: "read", value: "x", outcome: "done" },
    ],
  },
  {
    id: "earlier-terms",
    title: [
      "Why can’t a leader commit an earlier term’s entry by counting replicas?",
      "领导者为什么不能靠数副本提交之前任期的条目？",
    ],
    answer: [
      "A server whose log ends in a newer term can still win an election and overwrite that entry, although a majority stores it (Figure 8 of the Raft paper). The entry is safe once a later entry of the leader’s own term reaches a majority.",
      "即使多数派存下了该条目，日志末尾任期更新的服务器仍可能当选并覆盖它（Raft 论文图 8）。等到领导者本任期的条目也到达多数派，它才安全。",
    ],
    run: { story: "figure-8-paper", scene: 3 },
    claims: [
      all(leads(N1), copies("x", 3), commitIndex(N1, 1)),
      all(leads(N5), copies("x", 0), copies("y", 5)),
      never({ is: "committed", who: N1, entry: "x" }),
    ],
  },
  {
    id: "two-leaders",
    title: ["Can a network partition give Raft two leaders?", "网络分区会让 Raft 出现两个领导者吗？"],
    answer: [
      "Yes, but in different terms: the old leader may not know yet that the majority has elected another. Only the side with a quorum can commit, and the minority’s uncommitted writes are overwritten when the partition heals.",
      "会，但它们的任期不同：旧领导者可能还不知道多数派已经另选了一个。只有多数派一侧能提交，少数派一侧未提交的写入会在网络恢复后被覆盖。",
    ],
    run: { story: "minority", scene: 4 },
    claims: [
      all({ is: "leads", who: N5, term: 1 }, { is: "leads", who: N2, term: 2 }, copies("b", 2)),
      all(confirmed("c"), copies("c", 5), copies("b", 0)),
    ],
  },
  {
    id: "stale-candidate",
    title: ["Can a server that lacks a committed entry become leader?", "缺少已提交条目的服务器能当选领导者吗？"],
    answer: [
      "No: a server refuses to vote for a candidate whose log is less up to date than its own, comparing the last entry’s term and then the length. A committed entry is on a majority, so every quorum of voters includes a server that refuses.",
      "不能：服务器先比较最后一个条目的任期，再比较日志长度，不给日志比自己旧的候选者投票。已提交的条目存在于多数派上，所以任何多数派中都有一台会拒绝。",
    ],
    run: { story: "vote-refused", scene: 3 },
    claims: [{ is: "refuses-vote", who: N2, rule: "log-up-to-date" }, all(leads(N2), copies("x", 3)), never(leads(N3))],
  },
  {
    id: "split-vote",
    title: ["What happens when an election ends in a tie?", "选举出现平票会怎样？"],
    answer: [
      "No candidate has a majority, so that term has no leader, and the servers try again after another election timeout. Raft randomizes the timeouts because equal ones, as in this run, can split the vote in term after term.",
      "没有候选者得到多数票，这个任期就没有领导者，各服务器等下一次选举超时后重试。Raft 把超时设为随机值，因为像这次运行中那样相等的超时会让选票一再被瓜分。",
    ],
    run: { story: "split-vote", scene: 2 },
    claims: [
      { is: "roles", role: "candidate", count: 5, term: 1 },
      { is: "roles", role: "candidate", count: 5, term: 5 },
      always(LEADERLESS),
    ],
  },
];
