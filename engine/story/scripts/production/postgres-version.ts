/** Lost updates under READ COMMITTED, the version column that prevents them, and a lost response to COMMIT. */
import { A, B, seconds, who } from "../../../labs/cases/parts.ts";
import { lostAnswer } from "../../../labs/cases/plots.ts";
import { sqlLab } from "../../../labs/cases/postgres.ts";
import { always, never } from "../../claims.ts";
import { all, type Fact } from "../../facts.ts";
import type { ScriptedStory } from "../../story.ts";
import { atStep, called, done, labPlot } from "../locks/parts.ts";

const BOTH = [who(0.3, { work: seconds(3) }), who(1.5, { work: seconds(3) })];
const counter = (value: number): Fact => ({ is: "row", value: String(value) });

export const POSTGRES_VERSION: ScriptedStory = {
  id: "postgres-version",
  ...labPlot(sqlLab("pg-version-unchecked", BOTH), 6),
  branches: {},
  reruns: {
    checked: labPlot(sqlLab("pg-version-published", BOTH), 9),
    lost: labPlot(sqlLab("pg-version-mended", BOTH), 9, [lostAnswer("COMMIT")]),
  },
  script: {
    category: "today",
    title: ["One plus one\nis one.", "一加一\n等于一"],
    titleClaims: [all(done(A), done(B), { is: "row", value: "1" })],
    topic: ["Lost updates and optimistic locking in SQL", "丢失更新与 SQL 乐观锁"],
    poster: 4.5424,
    speed: 1,
    staging: {
      subject: "clients",
      lines: [
        { text: ["SELECT", "SELECT"], steps: ["read", "again", "pause"] },
        { text: ["add one", "加一"], steps: ["think"] },
        { text: ["UPDATE", "UPDATE"], steps: ["update", "commit", "rollback"] },
      ],
      victim: A,
    },
    scenes: [
      {
        when: atStep(A, "think"),
        title: ["Both read 0.", "两者都读到 0。"],
        text: [
          "Each wants to add one to a row. A plain SELECT locks no row.",
          "它们都想给同一行加一。普通的 SELECT 不锁行。",
        ],
        claims: [all(atStep(A, "think"), atStep(B, "think"), counter(0))],
        show: "lock",
      },
      {
        when: counter(1),
        title: ["Both write 1.", "两者都写入 1。"],
        text: [
          "PostgreSQL commits both, and one increment is lost. The count should be 2.",
          "PostgreSQL 两次都提交了，结果少加了一次。计数本该是 2。",
        ],
        claims: [all(done(A), done(B)), always(counter(1))],
        show: "lock",
        until: 6,
      },
      {
        chapter: {
          label: ["Check the version", "检查版本"],
          topic: ["WHERE version = …", "WHERE version = …"],
          heading: ["UPDATE 0.", "UPDATE 0"],
          headingClaims: [all(called(B, "SELECT", 2), { is: "row", value: "1" })],
        },
        branch: "checked",
        when: counter(1),
        title: ["B’s update finds no row.", "B 的更新一行也没找到。"],
        text: [
          "It asks for version 0, which is gone. That is no error: B has to count the rows.",
          "它要找版本 0，可那已经不在了。这不算错误，B 得自己检查行数。",
        ],
        claims: [all(called(B, "SELECT", 2), { is: "row", value: "1", version: 1 })],
        show: "lock",
      },
      {
        when: 5.5,
        title: ["B starts over.", "B 从头再来。"],
        text: ["It has read 1, and writes 2.", "这次它读到 1，写入 2。"],
        claims: [all(done(B), counter(2))],
        show: "lock",
        until: 9,
      },
      {
        chapter: {
          label: ["Lose the answer to COMMIT", "丢掉 COMMIT 的回应"],
          topic: ["Idempotency key", "幂等键"],
          heading: ["Did it\nhappen?", "到底\n生效了没有？"],
          headingClaims: [],
        },
        branch: "lost",
        when: counter(1),
        title: ["A hears nothing.", "A 没有收到回应。"],
        text: [
          "A saw 1 inside its transaction, but cannot tell whether that committed. It did, so if A simply started over, it would count twice.",
          "A 在自己的事务里看到了 1，却不知道是否提交成功。其实已经成功，如果直接重来，就会算两遍。",
        ],
        claims: [all(atStep(A, "commit"), counter(1)), never(done(A))],
        show: "lock",
      },
      {
        when: atStep(A, "pause"),
        title: ["A looks it up.", "A 去查一下。"],
        text: [
          "It had inserted an id in the same transaction. The id is there, so A is done.",
          "它在同一个事务里插入过一个 id。现在查到了这个 id，所以 A 已经完成。",
        ],
        claims: [all(done(A), done(B), counter(2)), never(counter(3))],
        show: "lock",
        until: 9,
      },
    ],
    cases: {
      "pg-version-lost-reply": ["Without the id", "没有 id 时"],
      "pg-version-pause": ["A pause does no harm", "停顿无害"],
    },
  },
};
