/** A PostgreSQL lock table: the lock survives a failover only if the commit of its row does. */
import { A, at, B, LONG, N1, N2, N3, seconds, who } from "../../../labs/cases/parts.ts";
import { crashAt, sqlLab } from "../../../labs/cases/postgres.ts";
import { always, never } from "../../claims.ts";
import { all, any, type Fact, not } from "../../facts.ts";
import type { ScriptedStory } from "../../story.ts";
import { runs } from "../facts.ts";
import { believes, called, cut, holds, labPlot, NEVER_TWO, wronglyBelieves, waits } from "../locks/parts.ts";

const SLOW = { ...LONG, ttl: seconds(30), beatEvery: seconds(10) };
const lab = (synchronous: boolean) =>
  sqlLab("pg-table-mended", [who(0.5, SLOW), who(5, SLOW)], { servers: 3, synchronous });
const LAGGING = at(0, cut(N1, [N2, N3]));
const REPLICAS_CUT_OFF: Fact = { is: "unreachable", who: N1 };
const NO_PRIMARY = not({ is: "primary" });

export const POSTGRES_LOCK_TABLE: ScriptedStory = {
  id: "postgres-lock-table",
  ...labPlot(lab(false), 10, [LAGGING]),
  branches: {},
  reruns: { synchronous: labPlot(lab(true), 15, [LAGGING, at(3, { type: "heal" }), crashAt(6, N1)]) },
  script: {
    category: "today",
    title: ["Committed,\nand gone.", "提交了，\n却没了"],
    titleClaims: [all({ is: "primary", who: N2 }, wronglyBelieves(A))],
    topic: ["PostgreSQL lock table and failover", "PostgreSQL：用表实现的锁与主从切换"],
    poster: 1.5,
    speed: 1,
    scenes: [
      {
        when: believes(A),
        title: ["This lock is a row.", "这把锁是一行数据。"],
        text: [
          "A has inserted its name and an expiry, and n1 has committed. The replicas are cut off, and have no copy.",
          "A 插入了自己的名字和到期时间，n1 已经提交。副本与它断开了，还没有这一行。",
        ],
        claims: [always(holds(A)), always({ is: "kept", who: A, on: [N1] })],
        show: "lock",
        field: "holder",
      },
      {
        when: 2,
        title: ["Crash the primary.", "让主节点宕机。"],
        text: ["A replica will be promoted.", "会有一个副本被提升为主节点。"],
        claims: [always({ is: "primary", who: N1 }), always(any(runs(N2), runs(N3)))],
        show: "lock",
        turn: { until: NO_PRIMARY, hint: ["Click n1.", "点击 n1。"], solve: { type: "crash", process: N1 } },
        until: 4,
      },
      {
        when: NO_PRIMARY,
        title: ["n2 has never seen the row.", "n2 从没见过这一行。"],
        text: [
          "So B inserts its own, and even gets the same token. Fencing cannot tell the two apart.",
          "于是 B 插入了自己的一行，连 token 都一样。fencing token 也分不出这两者。",
        ],
        claims: [
          all(
            { is: "primary", who: N2 },
            wronglyBelieves(A),
            { is: "token", who: A, token: "1" },
            { is: "token", who: B, token: "1" },
          ),
          never(all({ is: "primary", who: N2 }, holds(A))),
        ],
        show: "lock",
        field: "token",
        until: 10,
      },
      {
        chapter: {
          label: ["Make the commit wait", "让提交等一等"],
          topic: ["Synchronous replication", "同步复制"],
          heading: ["Two disks,\nthen an answer.", "两处落盘，\n才给答复"],
          headingClaims: [all(believes(A), { is: "kept", who: A, on: [N1, N2, N3] })],
        },
        branch: "synchronous",
        when: 0.6,
        title: ["A’s INSERT does not return.", "A 的 INSERT 迟迟不返回。"],
        text: [
          "With synchronous replication, n1 hides the new row and does not answer until a replica has it too. Do not cancel that wait: a cancelled commit reports success without a copy.",
          "同步复制时，要等副本也收到这一行，n1 才会答复，这一行也才查得到。不要取消这次等待：被取消的提交即使没有副本，也会报告成功。",
        ],
        claims: [all(called(A, "INSERT"), not(believes(A))), never(all(believes(A), REPLICAS_CUT_OFF))],
        show: "lock",
        still: 2,
      },
      {
        when: NO_PRIMARY,
        title: ["The lock survives the failover.", "锁挺过了主从切换。"],
        text: [
          "That holds only if the promoted replica confirmed the commit, as n2 did. A renews there, and B waits. A row lock or an advisory lock would be gone even now.",
          "前提是被提升的副本确认过这次提交，n2 正是如此。A 在它上面续约，B 继续等。换成行锁或咨询锁，即便如此也保不住。",
        ],
        claims: [
          all({ is: "primary", who: N2 }, holds(A), { is: "left", who: A, seconds: 30 }, waits(B)),
          never(believes(B)),
          NEVER_TWO,
        ],
        show: "lock",
        still: 13.1, // the renewal has been answered
        field: "ttl",
        until: 15,
      },
    ],
    cases: {
      "pg-table-late": ["A late DELETE", "迟到的 DELETE"],
      "pg-table-clock": ["A client’s clock is ahead", "客户端时钟偏快"],
      "pg-row-failover": ["A row lock in a failover", "主从切换中的行锁"],
    },
  },
};
