/** PostgreSQL row locks have no TTL: a hung holder keeps its lock, unless a timeout turns the lock into a lease. */
import { A, at, B, before, LONG, seconds, who } from "../../../labs/cases/parts.ts";
import { sqlLab } from "../../../labs/cases/postgres.ts";
import { always, never } from "../../claims.ts";
import { all, type Fact } from "../../facts.ts";
import type { ScriptedStory } from "../../story.ts";
import { CONNECTED, runs } from "../facts.ts";
import { believes, holds, labPlot, NO_LOST_UPDATE, wronglyBelieves, waits, wrote } from "../locks/parts.ts";

const CLIENTS = [who(0.3, { ...LONG, writes: [seconds(2.5)] }), who(1, LONG)];
const PAUSE_STEP = before("write", A, 2, "pause");
const PAUSE_AND_RESUME = [PAUSE_STEP, at(14, { type: "resume", process: A })];
const PAUSED: Fact = { is: "frozen", who: A };

export const POSTGRES_ROW_LOCK: ScriptedStory = {
  id: "postgres-row-lock",
  ...labPlot(sqlLab("pg-row-published", CLIENTS), 20, [PAUSE_STEP]),
  branches: {},
  reruns: {
    timeout: labPlot(sqlLab("pg-row-published", CLIENTS, { idleTimeout: seconds(10) }), 16, PAUSE_AND_RESUME),
    fenced: labPlot(sqlLab("pg-row-mended", CLIENTS, { fenced: true }), 16, PAUSE_AND_RESUME),
  },
  script: {
    category: "today",
    title: ["Idle\nin transaction.", "事务开着，\n人却不动"],
    titleClaims: [],
    topic: ["Row locks (SELECT … FOR UPDATE)", "行锁（SELECT … FOR UPDATE）"],
    poster: 8,
    speed: 1,
    staging: { subject: "clients", victim: A },
    scenes: [
      {
        when: believes(A),
        title: ["A locks a row.", "A 锁住一行。"],
        text: [
          "BEGIN, then SELECT FOR UPDATE. B sends the same, and its query does not return.",
          "先 BEGIN，再 SELECT FOR UPDATE。B 发出同样的查询，却迟迟不返回。",
        ],
        claims: [all(holds(A), { is: "next", who: B }), always(holds(A)), never(believes(B))],
        show: "lock",
        field: "waiter",
      },
      {
        when: PAUSED,
        title: ["A hangs.", "A 卡住了。"],
        text: [
          "This lock never expires. A’s connection is fine, so PostgreSQL waits, and so does B.",
          "这把锁永不过期。A 的连接完好，所以 PostgreSQL 一直等，B 也一直等。",
        ],
        claims: [always(PAUSED), always(holds(A)), always(waits(B)), always(CONNECTED)],
        show: "lock",
        field: "holder",
      },
      {
        when: 12,
        title: ["Make B get the lock.", "让 B 拿到锁。"],
        text: ["What ends A’s transaction?", "怎样才能结束 A 的事务？"],
        claims: [always(holds(A)), always(waits(B))],
        show: "lock",
        turn: { until: holds(B), hint: ["Crash A.", "让 A 宕机。"], solve: { type: "crash", process: A } },
        until: 16,
      },
      {
        when: holds(B),
        title: ["No session, no lock.", "会话没了，锁也就没了。"],
        text: ["The transaction is rolled back, and B’s query returns.", "事务被回滚，B 的查询随即返回。"],
        claims: [believes(B), never(holds(A))],
        show: "lock",
        field: "holder",
        until: 18,
      },
      {
        chapter: {
          label: ["Let the server end it", "让服务器来结束它"],
          topic: ["A timeout for idle transactions", "事务空闲超时"],
          heading: ["Now it is\na lease.", "这就成了\n一份租约"],
          headingClaims: [],
        },
        branch: "timeout",
        when: PAUSED,
        title: ["Ten idle seconds end A’s session.", "空闲十秒，A 的会话被终止。"],
        text: [
          "That is idle_in_transaction_session_timeout. It counts from A’s last statement, not from the pause. B gets the row, and ten seconds of its own.",
          "这就是 idle_in_transaction_session_timeout。它从 A 的最后一条语句算起，而不是从停顿算起。B 得到这一行，也开始了自己的十秒。",
        ],
        claims: [{ is: "lease", who: A, seconds: 10 }, all(holds(B), wronglyBelieves(A)), always(PAUSED)],
        show: "lock",
        field: "timeout",
      },
      {
        when: 14,
        title: ["A resumes, and writes.", "A 醒来，接着写。"],
        text: [
          "A write in its transaction would fail now. But the file is outside the database, and accepts it.",
          "若写在它的事务里，此时就会失败。可文件在数据库之外，照单全收。",
        ],
        claims: [all(wrote(A), { is: "lost-update" }), always(runs(A))],
        show: "lock",
        until: 16,
      },
      {
        chapter: {
          label: ["Protect the file too", "把文件也保护起来"],
          topic: ["Fencing token", "fencing token"],
          heading: ["Get a token\nfirst.", "先取一个号"],
          headingClaims: [],
        },
        branch: "fenced",
        when: believes(A),
        title: ["A has token 1.", "A 的 token 是 1。"],
        text: [
          "Before BEGIN, it increments a column. Then it locks the row with “AND token = mine”, and starts over if another client got a token in between. After the timeout B has 2.",
          "它在 BEGIN 之前先把一列加一，再带着条件“AND token = mine”锁住这一行；如果中间有别人取了号，就从头再来。超时之后，B 拿到的是 2。",
        ],
        claims: [{ is: "token", who: A, token: "1" }, all({ is: "token", who: B, token: "2" }, wrote(B))],
        show: "lock",
        field: "token",
      },
      {
        when: 14,
        title: ["The late write is refused.", "迟到的写入被拒绝。"],
        text: [
          "The file has seen 2, and accepts nothing lower. B sends SELECT 1 to reset its own timeout.",
          "文件已经见过 2，不再接受更小的号。B 靠发送 SELECT 1 来重置自己的超时。",
        ],
        claims: [{ is: "refused", who: A }, NO_LOST_UPDATE],
        show: "lock",
        until: 16,
      },
    ],
    cases: {
      "pg-row-no-begin": ["Forget the BEGIN", "忘了 BEGIN"],
      "pg-row-deadlock": ["A deadlock", "死锁"],
      "pg-row-pool-full": ["Waiters use up the pool", "等待者占满连接池"],
    },
  },
};
