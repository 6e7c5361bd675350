/** Optimistic locking: two clients increment a counter with a version check instead of a lock. */
import { SECOND } from "../../../base/units.ts";
import { A, at, B, before, labOf, who } from "../../../labs/cases/parts.ts";
import type { ProcessId } from "../../../bus/command.ts";
import { always } from "../../claims.ts";
import { all, type Fact } from "../../facts.ts";
import type { ScriptedStory } from "../../story.ts";
import { paused } from "../facts.ts";
import { atStep, believes, called, done, holds, labPlot, wronglyBelieves } from "./parts.ts";

const LAB = labOf("optimistic", "published", [who(0), who(0.5)], { work: 1 * SECOND }, { lock: "counter" });
const knows = (one: ProcessId, name: string, value: string): Fact => ({ is: "knows", who: one, name, value });

export const VERSION_COLUMN: ScriptedStory = {
  id: "version-column",
  ...labPlot(LAB, 7, [before("compare-and-put", A, 0, "pause"), at(4, { type: "resume", process: A })]),
  branches: {},
  script: {
    category: "lock",
    title: ["No lock at all", "根本不用锁"],
    titleClaims: [],
    topic: ["Optimistic locking with a version", "用版本号实现乐观锁"],
    poster: 3,
    speed: 1,
    staging: {
      subject: "clients",
      lines: [
        { text: ["read", "读取"], steps: ["read"] },
        { text: ["add one", "加一"], steps: ["think"] },
        { text: ["write if unchanged", "没变才写入"], steps: ["compare-and-put"] },
      ],
      victim: A,
    },
    scenes: [
      {
        when: atStep(A, "read"),
        title: ["Both want to add one.", "两个客户端都想加一。"],
        text: [
          "Nobody locks anything. A and B each read the count, 0, and note its version: a number that every write raises. Here it is etcd’s revision, or 0 before any write.",
          "谁也不加锁。A 和 B 都读到计数是 0，并记下它的版本号。每写一次，版本号就会变大；这里用的是 etcd 的 revision，还没写过时为 0。",
        ],
        claims: [all({ is: "row", value: "0", version: 0 }, holds(A), holds(B))],
        show: "lock",
        pace: [{ to: believes(A), seconds: 3 }],
      },
      {
        when: { is: "frozen", who: A },
        title: ["A pauses just before it writes.", "A 正要写入，停顿了。"],
        text: [
          "With a lock, B would now have to wait for A’s lease to expire. Here B just carries on.",
          "如果用锁，B 现在就得等 A 的租约过期。这里 B 只管继续。",
        ],
        claims: [all(atStep(A, "compare-and-put"), atStep(B, "think")), always(paused(A))],
        show: "lock",
      },
      {
        when: called(B, "txn"),
        title: ["B writes, on one condition.", "B 写入，但附带一个条件。"],
        text: [
          "“Make it 1, if the version is still 0.” It is. The store checks and writes in one step. A new etcd gives its first write revision 2.",
          "“如果版本还是 0，就改成 1。”条件成立。存储端一步完成检查和写入。在新的 etcd 里，第一次写入的 revision 是 2。",
        ],
        claims: [all({ is: "row", value: "1", version: 2 }, done(B))],
        show: "lock",
        pace: [{ to: done(B), seconds: 9 }],
      },
      {
        when: { is: "runs", who: A },
        title: ["A resumes with a stale value.", "A 恢复了，手里的数据已经过时。"],
        text: [
          "It also sends “Make it 1, if the version is still 0.” Without that condition, one of the two increments would be lost.",
          "它也发出“如果版本还是 0，就改成 1”。要是没有这个条件，两次加一就会丢掉一次。",
        ],
        claims: [all(wronglyBelieves(A), knows(A, "version", "0"), called(A, "txn"))],
        show: "lock",
        still: 4.005, // the transaction is on its way
        pace: [{ to: atStep(A, "read"), seconds: 7 }],
      },
      {
        when: atStep(A, "read"),
        title: ["Refused. A starts again.", "被拒绝，A 重新来过。"],
        text: [
          "The version has changed, so nothing is written. A reads the new count, and does its work once more.",
          "版本变了，所以什么也没写。A 读取新的计数，重新计算。",
        ],
        claims: [all(knows(A, "attempts", "1"), knows(A, "value", "1")), always({ is: "row", value: "1", version: 2 })],
        show: "lock",
        pace: [{ to: believes(A), seconds: 4 }],
      },
      {
        when: { is: "row", value: "2" },
        title: ["The count is 2, as it should be.", "计数是 2，分毫不差。"],
        text: [
          "In SQL this is a version column in the WHERE clause. Use it when the data is in one place, conflicts are rare, and work can be redone.",
          "在 SQL 里，就是在 WHERE 中带上版本号字段。数据在一处、冲突不多、计算可以重做时，就用它。",
        ],
        claims: [all(done(A), done(B)), always({ is: "row", value: "2" })],
        show: "lock",
        pace: [{ to: done(A), seconds: 3 }],
      },
    ],
    cases: {
      "optimistic-lockstep": ["Ten at once: 55 tries", "十个同时来：共试 55 次"],
      "optimistic-lost-reply": ["A lost answer counts twice", "答复丢失，多加了一次"],
    },
  },
};
