/** Client programs for PostgreSQL's advisory lock: session-level, transaction-level, and with a fencing token. */
import { quoted, type TextRow } from "../../../systems/postgres/core/protocol.ts";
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

const keyOf = ({ params }: SqlLocals): string => `hashtext(${quoted(params.lock)})`;
/** The blocking function returns void, and the try function returns "t" or "f". */
const isGranted = (row: TextRow | undefined): boolean => row?.[0] !== "f";

function lockSql(l: SqlLocals, scope: "" | "_xact"): string {
  return `SELECT pg${resolveOptions(LOCK.options, l.params.options).tryLock ? "_try" : ""}_advisory${scope}_lock(${keyOf(l)})`;
}

const PUBLISHED: SqlProgram = {
  ...SQL_PROGRAM,
  id: "pg-advisory-published",
  threads: { main: "lock" },
  begin: (params, here) => ({ ...SQL_PROGRAM.begin(params, here), state: "waiting" }),
  steps: {
    lock: acquireStep(
      (l) => connectAction(l.identity, lockSql(l, "")),
      (l, row, here) => (isGranted(row) ? startWork(l, here) : null),
    ),
    ...retrySteps("lock"),
    ...holdingSteps((l) => inSession(`SELECT pg_advisory_unlock(${keyOf(l)})`)),
  },
};

/** A transaction-level lock. It is safe behind a pool, which keeps a transaction on one session. */
const XACT = variantOf(PUBLISHED, {
  id: "pg-advisory-xact",
  threads: { main: "begin" },
  steps: {
    begin: acquireStep(
      (l) => connectAction(l.identity, "BEGIN"),
      () => ({ to: "lock" }),
    ),
    lock: acquireStep(
      (l) => inSession(lockSql(l, "_xact")),
      (l, row, here) => (isGranted(row) ? startWork(l, here) : null),
    ),
    ...retrySteps("begin"),
    ...holdingSteps(() => inSession("COMMIT")),
  },
});

/** The token is incremented in the session that holds the lock, so only a holder can get one. */
const FIXED = variantOf(PUBLISHED, {
  id: "pg-advisory-mended",
  threads: { main: "begin", heartbeat: "beat-sleep" },
  steps: {
    begin: acquireStep(
      (l) => connectAction(l.identity, `SET idle_session_timeout = ${ttlMs(l.params)}`, true),
      () => ({ to: "lock" }),
    ),
    lock: acquireStep(
      (l) => inSession(lockSql(l, "")),
      (_l, row) => (isGranted(row) ? { to: "token" } : null),
    ),
    token: acquireStep(
      ({ params }) =>
        inSession(`UPDATE jobs SET token = token + 1 WHERE name = ${quoted(params.lock)} RETURNING token`),
      (l, row, here) => (row === undefined ? null : startTimedWork(l, row[0] ?? null, here)),
    ),
    ...retrySteps("begin"),
    ...heartbeatSteps(() => inSession("SELECT 1"), true),
  },
});

export const PROGRAMS = [PUBLISHED, XACT, FIXED].map(anyProgram);
