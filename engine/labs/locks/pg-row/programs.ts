/** Client programs for PostgreSQL's row lock: in a transaction, in autocommit mode, and with a fencing token. */
import { quoted } from "../../../systems/postgres/core/protocol.ts";
import { resolveOptions } from "../../../systems/contract/options.ts";
import { anyProgram } from "../../program.ts";
import {
  acquireStep,
  connectAction,
  heartbeatSteps,
  startWork,
  startTimedWork,
  holdingSteps,
  inSession,
  SQL_PROGRAM,
  type SqlLocals,
  type SqlProgram,
  retrySteps,
  ttlMs,
} from "../../steps/postgres.ts";
import { variantOf } from "../../variant.ts";
import { LOCK } from "./lock.ts";

const whereName = ({ params }: SqlLocals): string => `WHERE name = ${quoted(params.lock)}`;

function lockSql(l: SqlLocals): string {
  const { ifLocked } = resolveOptions(LOCK.options, l.params.options);
  return `SELECT name FROM jobs ${whereName(l)} FOR UPDATE${ifLocked === "wait" ? "" : ` ${ifLocked}`}`;
}

const PUBLISHED: SqlProgram = {
  ...SQL_PROGRAM,
  id: "pg-row-published",
  threads: { main: "begin" },
  begin: (params, here) => ({ ...SQL_PROGRAM.begin(params, here), state: "waiting" }),
  steps: {
    begin: acquireStep(
      (l) => connectAction(l.identity, "BEGIN"),
      () => ({ to: "lock" }),
    ),
    lock: acquireStep(
      (l) => inSession(lockSql(l)),
      (l, row, here) => (row === undefined ? null : startWork(l, here)),
    ),
    ...retrySteps("begin"),
    ...holdingSteps(() => inSession("COMMIT")),
  },
};

const AUTOCOMMIT = variantOf(PUBLISHED, {
  id: "pg-row-autocommit",
  threads: { main: "lock" },
  without: ["begin"],
  steps: {
    lock: acquireStep(
      (l) => connectAction(l.identity, lockSql(l)),
      (l, row, here) => (row === undefined ? null : startWork(l, here)),
    ),
    ...retrySteps("lock"),
    ...holdingSteps(() => ({ do: "decide" })),
  },
});

/**
 * A token incremented inside the transaction would be rolled back with it and reused. So the token is committed first,
 * and the row is locked only if nobody has taken a later one.
 */
const FIXED = variantOf(PUBLISHED, {
  id: "pg-row-mended",
  threads: { main: "token", heartbeat: "beat-sleep" },
  steps: {
    token: acquireStep(
      (l) => connectAction(l.identity, `UPDATE jobs SET token = token + 1 ${whereName(l)} RETURNING token`),
      (_l, row) => (row === undefined ? null : { to: "begin", set: { token: row[0] ?? null } }),
    ),
    begin: acquireStep(
      ({ params }) => inSession(`BEGIN; SET LOCAL idle_in_transaction_session_timeout = ${ttlMs(params)}`),
      () => ({ to: "lock" }),
    ),
    lock: acquireStep(
      (l) => inSession(`SELECT name FROM jobs ${whereName(l)} AND token = ${l.token} FOR UPDATE`),
      (l, row, here) => (row === undefined ? null : startTimedWork(l, l.token, here)),
    ),
    ...retrySteps("token"),
    ...heartbeatSteps(() => inSession("SELECT 1"), true),
  },
});

export const PROGRAMS = [PUBLISHED, AUTOCOMMIT, FIXED].map(anyProgram);
