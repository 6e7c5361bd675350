/** One write, from the client to every state machine (§5.3), and a write that commits without its client's knowledge. */
import { cluster, crash, N1, N2, N3, write } from "../../../run/cases/case.ts";
import { stepsOf } from "../../cases.ts";
import { always, never } from "../../claims.ts";
import { all, any, type Fact } from "../../facts.ts";
import type { ScriptedStory } from "../../story.ts";
import { commitIndex, confirmed, copies, down, leads, matchIndex } from "../facts.ts";
import { IN_PICTURE } from "./parts.ts";

/** The leader counts its own copy too. */
const replies = (count: number): Fact => ({ is: "acknowledged", who: N1, entry: "x", count: count + 1 });
const APPLIED_BY_FOLLOWERS = all(...[N2, N3].map((who): Fact => ({ is: "applied", who, entry: "x" })));

export const LOG_REPLICATION: ScriptedStory = {
  id: "log-replication",
  spec: cluster(10),
  startsAt: 0,
  isDetailed: true,
  steps: stepsOf([write(260, "x", N1)]),
  endsAt: 0.65,
  branches: { unacknowledged: stepsOf([write(260, "x", N1), crash(312, N1)]) },
  ...IN_PICTURE,
  script: {
    category: "raft",
    title: ["How a write reaches\nevery server", "一次写入如何\n到达每台服务器"],
    titleClaims: [],
    topic: ["Log replication", "日志复制"],
    poster: 0.3,
    speed: 0.005,
    staging: { indexes: ["commit", "match"] },
    scenes: [
      {
        when: 0.26,
        title: ["A client sends “x” to the leader.", "客户端把“x”发给领导者。"],
        text: [
          "Each server has a log, a numbered list of entries. So far it holds only the no-op, the empty entry with which n1 began its term. It is committed, which means final.",
          "每台服务器都有一份日志，即一串带编号的条目。目前只有 n1 上任时追加的那个空条目（no-op）。它已经提交，也就是不可再改。",
        ],
        claims: [always(all(leads(N1), copies("", 3), commitIndex(N1, 1))), { is: "sent", kind: "request", to: N1 }],
        show: "stack",
        hides: ["indexes"],
      },
      {
        when: copies("x", 1),
        title: ["n1 appends it, and sends AppendEntries.", "n1 追加条目，并发出 AppendEntries。"],
        text: [
          "The entry gets index 2 and the current term, and this message copies it. One copy could be lost, so the client must wait.",
          "这个条目的索引是 2，任期是当前任期，这条消息负责复制它。只有一份副本还可能丢失，所以客户端必须等待。",
        ],
        claims: [{ is: "copies", entry: "x", index: 2, term: 1, count: 1 }, never(confirmed("x"))],
        still: 0.305, // the copies are on their way
        show: "stack",
        hides: ["indexes"],
        names: ["appends"],
      },
      {
        when: copies("x", 2),
        title: ["The followers store it, and reply.", "跟随者存下条目，然后回复。"],
        text: [
          "Each checks that its previous entry matches the leader’s, and writes the new one to disk first.",
          "每台先检查自己的前一个条目与领导者的一致，再把新条目写入磁盘。",
        ],
        claims: [
          { is: "copies", entry: "x", index: 2, term: 1, count: 2 },
          all(copies("x", 3), commitIndex(N1, 1)),
          never(confirmed("x")),
        ],
        show: "stack",
        still: 0.321, // the replies are on their way
        hides: ["indexes"],
        names: ["appends"],
      },
      {
        when: commitIndex(N1, 2),
        ask: {
          question: ["How many replies does n1 need to commit “x”?", "n1 要收到几个回复，才能提交“x”？"],
          choices: [
            { label: ["None", "一个也不用"], fact: replies(0) },
            {
              label: ["One", "一个"],
              fact: replies(1),
              why: [
                "Its own copy counts, and two of three are a majority.",
                "它自己那份也算，三台中的两台就是多数派。",
              ],
            },
            { label: ["Both", "两个"], fact: replies(2) },
          ],
        },
        title: ["One reply makes a majority: “x” is committed.", "一个回复就凑足多数派：“x”已提交。"],
        text: [
          "matchIndex records what each follower has, and commitIndex the last committed entry. With two copies, n1 moves that to 2. It applies “x”: it carries the write out.",
          "matchIndex 记录跟随者确认到了哪里，commitIndex 记录提交到了哪里。已有两台存下，n1 便把它推进到 2，并应用“x”，即执行这次写入。",
        ],
        claims: [
          all(any(all(matchIndex(N2, 2), matchIndex(N3, 1)), all(matchIndex(N2, 1), matchIndex(N3, 2))), {
            is: "applied",
            who: N1,
            entry: "x",
          }),
        ],
        show: "stack",
      },
      {
        when: any(confirmed("x"), commitIndex(N2, 2), commitIndex(N3, 2)),
        title: ["The client gets its OK, and the followers apply.", "客户端收到成功的回复，跟随者也应用了它。"],
        text: [
          "They learn commitIndex from the leader’s next message. All apply the same entries in the same order, so all have the same value.",
          "它们从领导者的下一条消息得知 commitIndex。大家按相同顺序应用相同的条目，所以值也相同。",
        ],
        claims: [all(confirmed("x"), APPLIED_BY_FOLLOWERS)],
        show: "stack",
        until: 0.36,
      },
      {
        chapter: {
          label: ["What if the leader crashes first?", "如果领导者先宕机呢？"],
          topic: ["Unacknowledged writes", "未得到确认的写入"],
          heading: ["No answer\ndoes not mean no.", "没有回复，\n不等于没有写入。"],
          headingClaims: [APPLIED_BY_FOLLOWERS, never(confirmed("x"))],
        },
        branch: "unacknowledged",
        when: copies("x", 1),
        title: ["n1 replicates “x”, and crashes.", "n1 复制了“x”，随即宕机。"],
        text: [
          "It has not committed the entry, and the client gets no answer.",
          "它还没有提交这个条目，客户端也得不到回复。",
        ],
        claims: [
          all(down(N1), copies("x", 3), { is: "call", does: "write", value: "x", outcome: "unknown" }),
          never(commitIndex(N1, 2)),
        ],
        show: "stack",
        pace: [{ to: down(N1), seconds: 4 }],
      },
      {
        when: { is: "leads", term: 2 },
        title: ["The next leader commits it.", "下一任领导者提交了它。"],
        text: [
          "It has “x” in its log, and commits it with its own first entry. A client that retries may therefore write twice.",
          "它的日志里有“x”，于是连同自己的第一个条目一起提交。因此客户端重试可能写入两次。",
        ],
        claims: [APPLIED_BY_FOLLOWERS, never(confirmed("x"))],
        show: "stack",
        until: 0.62,
      },
    ],
  },
};
