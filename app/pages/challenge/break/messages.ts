import { defineMessages } from "../../../i18n/messages.ts";

export const BOARD_MESSAGES = defineMessages({
  en: {
    sent: (message: string) => `Sent: ${message}.`,
    received: (message: string) => `Received: ${message}.`,
    lost: (message: string, reason: string) => `Lost: ${message} (${reason}).`,
    votes: (id: string, whom: string, term: number) => `${id} votes for ${whom} in term ${term}.`,
    preVotes: (id: string, whom: string, term: number) => `${id} grants ${whom} a pre-vote for term ${term}.`,
    commits: (id: string, index: number) => `${id} commits up to index ${index}.`,
    election: "Latest election",
    findings: "What went wrong",
    caughtUp: (value: string) =>
      `The read still returned “${value}”, by luck: the member applied that write before it answered.`,
    missedNothing: "The value was still not stale: the read missed no write that was acknowledged before it began.",
    noOp: "a no-op",
    kept: (ids: string, entry: string, index: number) =>
      `${ids} had already committed ${entry} at index ${index}. A follower never checks a committed entry again: it keeps the entry and still acknowledges.`,
    miscounted: (leader: string, entry: string, copies: number, all: number) =>
      `${leader} took that for a copy, and committed ${entry} while it was in ${copies} of ${all} logs.`,
    replay: "Replay my moves with the rule on",
    ruleOn: "Your moves with the rule on",
    back: "Back to my solution",
    showMoment: "Show that moment",
    readOnly: "This is a replay. Go back to your solution to act.",
    stillSolved: "Your moves still reach every goal, so they do not depend on this rule.",
    missed: (goal: string) => `This run never reaches the goal “${goal}”.`,
    reachedHere: "With the rule off, you reached it at this moment.",
    now: (evidence: string) => `Now ${evidence}.`,
    withheld: (id: string, entry: string, term: number, ownTerm: number) =>
      `${id} knows that a majority has ${entry}, but does not commit it: the entry is from term ${term}, and ${id} leads term ${ownTerm} (§5.4.2).`,
    noOpsOff: "New leaders still skip their no-op, as in your run.",
    diverged: (time: string) => `The runs already differ at ${time}, so your later moves may meet a different state.`,
    impossible: (count: number) => `${count} of your moves ${count === 1 ? "is" : "are"} not possible in this run.`,
  },
  zh: {
    sent: (message) => `发出：${message}。`,
    received: (message) => `收到：${message}。`,
    lost: (message, reason) => `丢失：${message}（${reason}）。`,
    votes: (id, whom, term) => `${id} 在任期 ${term} 投票给 ${whom}。`,
    preVotes: (id, whom, term) => `${id} 同意 ${whom} 在任期 ${term} 的预投票。`,
    commits: (id, index) => `${id} 提交到索引 ${index}。`,
    election: "最近的选举",
    findings: "哪里出了错",
    caughtUp: (value) => `读取仍然返回了“${value}”，这是侥幸：该成员在答复之前应用了这次写入。`,
    missedNothing: "读到的值仍不算过期：读取没有漏掉在它开始之前已确认的写入。",
    noOp: "空条目",
    kept: (ids, entry, index) =>
      `${ids} 已经在索引 ${index} 处提交了 ${entry}。跟随者不会再检查已提交的条目：它保留该条目，却照样确认。`,
    miscounted: (leader, entry, copies, all) =>
      `${leader} 把确认当成了副本，于是提交了 ${entry}，而当时 ${all} 份日志中有 ${copies} 份存着它。`,
    replay: "打开规则，重放我的操作",
    ruleOn: "打开规则后，你的操作",
    back: "回到我的解法",
    showMoment: "显示那一刻",
    readOnly: "这是重放。要操作，请回到你的解法。",
    stillSolved: "你的操作仍然达成了全部目标，可见它们并不依赖这条规则。",
    missed: (goal) => `这次运行始终没有达成目标“${goal}”。`,
    reachedHere: "规则关闭时，你在这一刻达成了它。",
    now: (evidence) => `现在，${evidence}。`,
    withheld: (id, entry, term, ownTerm) =>
      `${id} 知道多数派存有 ${entry}，却不提交它：该条目属于任期 ${term}，而 ${id} 领导的是任期 ${ownTerm}（§5.4.2）。`,
    noOpsOff: "与你的那次运行一样，新领导者仍不追加空条目。",
    diverged: (time) => `两次运行在 ${time} 就已不同，所以你之后的操作可能遇到不同的状态。`,
    impossible: (count) => `你有 ${count} 个操作在这次运行中无法执行。`,
  },
});
