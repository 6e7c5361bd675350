/** Advisory locks behind a pool: the lock belongs to a session, which the pool lends to the next client. */
import { A, B, seconds, who } from "../../../labs/cases/parts.ts";
import { crashAt, sqlLab } from "../../../labs/cases/postgres.ts";
import type { ProcessId } from "../../../bus/command.ts";
import { always, never } from "../../claims.ts";
import { all, type Fact, not } from "../../facts.ts";
import type { ScriptedStory } from "../../story.ts";
import { believes, done, expired, holds, labPlot, NEVER_TWO, waits } from "../locks/parts.ts";

const CLIENTS = [who(0.3, { work: seconds(7) }), who(4, { writes: [seconds(1.5)] })];
const session = (client: ProcessId | null, ...takenBy: ProcessId[]): Fact => ({ is: "session", client, takenBy });

export const POSTGRES_POOL: ScriptedStory = {
  id: "postgres-pool",
  ...labPlot(sqlLab("pg-advisory-published", CLIENTS, { pool: "transaction" }), 7),
  branches: {},
  reruns: {
    xact: labPlot(sqlLab("pg-advisory-xact", CLIENTS, { pool: "transaction" }), 10),
    "no-reset": labPlot(sqlLab("pg-advisory-published", [who(0.3), who(1)], { pool: "no-reset" }), 15, [crashAt(3, A)]),
  },
  script: {
    category: "today",
    title: ["The pool lends out\nyour lock.", "连接池\n把锁借了出去"],
    titleClaims: [{ is: "session", client: null, takenBy: [A, B] }],
    topic: ["Advisory locks and PgBouncer (pg_advisory_lock)", "咨询锁与 PgBouncer（pg_advisory_lock）"],
    poster: 5.5453,
    speed: 1,
    staging: { subject: "clients", victim: A },
    scenes: [
      {
        when: believes(A),
        title: ["A takes an advisory lock.", "A 拿到一把咨询锁。"],
        text: [
          "It asks PostgreSQL through a pool in transaction mode. The lock belongs to the session that ran the query.",
          "它经过事务模式的连接池访问 PostgreSQL。锁属于执行这条查询的会话。",
        ],
        claims: [always(holds(A)), session(null, A)],
        show: "lock",
        field: "holder",
      },
      {
        when: 2,
        title: ["That session is back in the pool.", "这个会话已回到池中。"],
        text: [
          "No transaction is open, so the pool calls it free. It still has the lock.",
          "没有未结束的事务，连接池就当它是空闲的。可锁还在它身上。",
        ],
        claims: [always(believes(A)), always(session(null, A))],
        show: "lock",
        field: "holder",
      },
      {
        when: waits(B),
        title: ["B gets the same session.", "B 拿到了同一个会话。"],
        text: [
          "A session may take its own lock again, so PostgreSQL says yes at once. But A took it first and has not released it, so it is not B’s.",
          "会话可以重复获取自己的锁，所以 PostgreSQL 立刻同意了。可 A 先拿到锁，而且还没释放，所以它不属于 B。",
        ],
        claims: [all(session(null, A, B), { is: "overlap" })],
        show: "lock",
        field: "holder",
        pace: [{ to: believes(B), seconds: 3 }],
      },
      {
        when: { is: "lost-update" },
        title: ["Both write.", "两者都在写。"],
        text: ["Nothing crashed, nothing expired, and nobody got an error.", "没有宕机，没有过期，也没有任何报错。"],
        claims: [
          all({ is: "overlap" }, { is: "wrote", who: B }),
          never({ is: "acted" }),
          never(expired(A)),
          ...[A, B].map((one) => never<Fact>({ is: "state", who: one, state: "failed" })),
        ],
        show: "lock",
        until: 7,
      },
      {
        chapter: {
          label: ["Lock inside a transaction", "在事务里加锁"],
          topic: ["pg_advisory_xact_lock", "pg_advisory_xact_lock"],
          heading: ["One transaction,\none session.", "一个事务，\n一个会话"],
          headingClaims: [],
        },
        branch: "xact",
        when: believes(A),
        title: ["A keeps its session.", "A 占着自己的会话。"],
        text: [
          "After BEGIN, the pool lends it to nobody else. B gets a second one, and waits.",
          "BEGIN 之后，连接池不会把它借给别人。B 拿到另一个会话，只能等待。",
        ],
        claims: [all(session(A, A), session(B), { is: "next", who: B }), never(session(null, A)), never(session(B, A))],
        show: "lock",
        field: "holder",
      },
      {
        when: done(A),
        title: ["COMMIT releases both.", "COMMIT 把两样都还了回去。"],
        text: ["The lock goes to B, and a clean session to the pool.", "锁交给 B，会话干干净净地回到池中。"],
        claims: [all(session(null), session(B, B), believes(B)), NEVER_TWO],
        show: "lock",
        field: "otherSession",
        until: 10,
      },
      {
        chapter: {
          label: ["And a pool like my application’s?", "应用自带的那种连接池呢？"],
          topic: ["A leaked lock", "锁泄漏"],
          heading: ["The lock outlives\nits holder.", "主人走了，\n锁还在"],
          headingClaims: [all(holds(A), session(null, A), not(believes(A)))],
        },
        branch: "no-reset",
        when: believes(A),
        title: ["Each borrows a whole session.", "各借一个完整的会话。"],
        text: [
          "A holds and B waits. But this pool resets nothing when a session comes back.",
          "A 持锁，B 等待。但会话归还时，这个连接池什么也不重置。",
        ],
        claims: [all(session(A, A), { is: "next", who: B }), always(holds(A)), never(believes(B))],
        show: "lock",
        field: "waiter",
      },
      {
        when: session(null, A),
        title: ["A exits without unlocking.", "A 没解锁就结束了。"],
        text: [
          "Here A is one request, and the pool outlives it. Its session keeps the lock, so B waits. Unlock on every path, or close the connection for good.",
          "这里的 A 只是一次请求，它结束了，连接池还在。它的会话仍持有锁，B 一直等。每条路径上都要解锁，否则就彻底关闭连接。",
        ],
        claims: [always(holds(A)), never(believes(A)), always(waits(B))],
        show: "lock",
        field: "holder",
        until: 15,
      },
    ],
    cases: {
      "pg-pool-leak": ["Unlocked in the wrong session", "在另一个会话里解锁"],
      "pg-advisory-cut-off": ["The holder’s machine vanishes", "持有者的机器消失了"],
      "pg-advisory-failover": ["A failover", "主从切换"],
    },
  },
};
