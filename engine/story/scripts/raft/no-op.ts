/** Why a new leader appends an empty entry (§8). */
import { N1, N2 } from "../../../run/cases/case.ts";
import { caseNamed } from "../../cases.ts";
import { always, never } from "../../claims.ts";
import { all, type Fact } from "../../facts.ts";
import type { ScriptedStory } from "../../story.ts";
import { commitIndex, confirmed, copies, down, hasLog, leads } from "../facts.ts";
import { IN_PICTURE } from "./parts.ts";

const READ_WAITS: Fact = { is: "call", does: "read", outcome: "pending" };
const READS_X: Fact = { is: "call", does: "read", value: "x", outcome: "done" };

export const NO_OP: ScriptedStory = {
  ...caseNamed("no-op"),
  ...IN_PICTURE,
  script: {
    category: "raft",
    title: ["Why a new leader\nwrites a no-op", "新领导者为什么\n要写空条目"],
    titleClaims: [],
    topic: ["The no-op entry (§8 of the Raft paper)", "空条目（Raft 论文 §8）"],
    poster: 0.65,
    speed: 0.03,
    staging: { indexes: ["commit"] },
    scenes: [
      {
        when: 0.26,
        title: ["n1 commits “x”, and crashes.", "n1 提交了“x”，随即宕机。"],
        text: [
          "The client has its OK. The followers have the entry, but have not heard that it is committed.",
          "客户端已收到成功的回复。跟随者存有这个条目，却还不知道它已提交。",
        ],
        claims: [all(down(N1), confirmed("x"), copies("x", 3)), never(commitIndex(N2, 2))],
        show: "stack",
        pace: [{ to: down(N1), seconds: 5 }],
      },
      {
        when: leads(N2),
        title: ["n2 leads, with its no-op switched off.", "n2 当选，但它的空条目被关掉了。"],
        text: [
          "All three have “x”, but n2 may not commit an older term’s entry by counting replicas.",
          "三台都存有“x”，但 n2 不能靠数副本来提交旧任期的条目。",
        ],
        claims: [always(all(leads(N2), copies("x", 3), commitIndex(N2, 1), hasLog(N2, [1, 1])))],
        show: "stack",
      },
      {
        when: READ_WAITS,
        title: ["A read has to wait.", "读取只能等待。"],
        text: [
          "An answer from n2’s state would miss “x”. It can give none until some client writes.",
          "若按 n2 现在的状态答复，就会漏掉“x”。在有客户端写入之前，它无法答复。",
        ],
        claims: [always(all(READ_WAITS, leads(N2), commitIndex(N2, 1)))],
        show: "stack",
        still: 0.75,
        until: 0.85,
      },
      {
        chapter: {
          label: ["Replay with the no-op", "打开空条目，再来一次"],
          topic: ["§8 of the Raft paper", "Raft 论文 §8"],
          heading: ["The no-op commits\nall that came before.", "空条目一提交，\n之前的也都提交。"],
          headingClaims: [commitIndex(N2, 3)],
        },
        branch: "kept",
        when: leads(N2),
        title: ["n2 appends an empty entry of its own term.", "n2 追加一个本任期的空条目。"],
        text: [
          "One round trip later that entry is committed, and “x” with it. The read returns “x”.",
          "一次往返之后，这个条目被提交，“x”也随之提交。读取返回“x”。",
        ],
        claims: [all(hasLog(N2, [1, 1, 2]), commitIndex(N2, 3)), READS_X],
        show: "stack",
        pace: [{ to: commitIndex(N2, 3), seconds: 5 }],
        until: 0.73,
      },
    ],
    cases: { "early-read": ["A new leader that does not wait", "不肯等待的新领导者"] },
  },
};
