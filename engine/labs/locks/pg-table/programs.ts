/** Client programs for the PostgreSQL lock table. The published one uses the client's clock and an unchecked DELETE. */
import { quoted } from "../../../systems/postgres/core/protocol.ts";
import { instantText } from "../../../systems/postgres/core/time.ts";
import { anyProgram } from "../../program.ts";
import {
  anySession,
  acquireStep,
  heartbeatSteps,
  startWork,
  startTimedWork,
  holdingSteps,
  sleepStep,
  SQL_PROGRAM,
  type SqlLocals,
  type SqlProgram,
  ttlMs,
} from "../../steps/postgres.ts";
import { variantOf } from "../../variant.ts";

const timestampSql = (wall: number): string => quoted(`${instantText(BigInt(wall))}+00`);
const whereName = ({ params }: SqlLocals): string => `WHERE name = ${quoted(params.lock)}`;
const whereOwned = (l: SqlLocals): string => `${whereName(l)} AND owner = ${quoted(l.identity)}`;
const expirySql = ({ params }: SqlLocals): string => `now() + interval '${ttlMs(params)} ms'`;

function upsert({ params, identity }: SqlLocals, until: string): string {
  return `INSERT INTO locks VALUES (${quoted(params.lock)}, ${quoted(identity)}, ${until}) ON CONFLICT (name) DO UPDATE SET owner = excluded.owner, until = excluded.until`;
}

const PUBLISHED: SqlProgram = {
  ...SQL_PROGRAM,
  id: "pg-table-published",
  threads: { main: "lock" },
  steps: {
    lock: acquireStep(
      (l, { wall }) =>
        anySession(
          l.identity,
          `${upsert(l, timestampSql(wall + l.params.ttl))} WHERE locks.until < ${timestampSql(wall)} RETURNING owner`,
        ),
      (l, row, here) => (row === undefined ? null : startWork(l, here)),
    ),
    again: sleepStep("retry", "lock"),
    ...holdingSteps((l) => anySession(l.identity, `DELETE FROM locks ${whereName(l)}`)),
  },
};

/** The row is never deleted, because its token must never restart. */
const FIXED = variantOf(PUBLISHED, {
  id: "pg-table-mended",
  threads: { main: "lock", heartbeat: "beat-sleep" },
  steps: {
    lock: acquireStep(
      (l) =>
        anySession(
          l.identity,
          `${upsert(l, expirySql(l))}, token = locks.token + 1 WHERE locks.until < now() RETURNING token`,
        ),
      (l, row, here) => (row === undefined ? null : startTimedWork(l, row[0] ?? null, here)),
    ),
    ...holdingSteps((l) => anySession(l.identity, `UPDATE locks SET owner = NULL, until = now() ${whereOwned(l)}`)),
    ...heartbeatSteps(
      (l) => anySession(l.identity, `UPDATE locks SET until = ${expirySql(l)} ${whereOwned(l)} RETURNING token`),
      false,
    ),
  },
});

export const PROGRAMS = [PUBLISHED, FIXED].map(anyProgram);
