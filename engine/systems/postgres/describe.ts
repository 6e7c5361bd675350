/** Describes PostgreSQL's client and replication messages for display. */
import { type Described, plain } from "../contract/describe.ts";
import type { CallInfo } from "../contract/system.ts";
import type { Check, PgHealth } from "./core/failover-manager.ts";
import { summarizeResponse } from "./core/printing.ts";
import type { PgClientMessage, PgServerMessage } from "./core/protocol.ts";
import type { StreamMessage } from "./core/replication.ts";

type PgMessage = PgClientMessage | PgServerMessage | StreamMessage | Check | PgHealth;

const LABEL_LENGTH_MAX = 32;
const REQUEST_TYPES: ReadonlySet<PgMessage["type"]> = new Set([
  "pg-startup",
  "pg-query",
  "pg-cancel",
  "pg-follow",
  "pg-wal",
  "pg-check",
]);

/** A label for a query's last statement: its advisory lock function, its locking clause, or else its verb. */
function summarizeSql(sql: string): string {
  const last = sql.split(";").findLast((part) => part.trim() !== "") ?? "";
  return (/pg_\w{0,60}advisory\w+|FOR UPDATE/i.exec(last) ?? /\w+/.exec(last))?.[0] ?? "";
}

export function describePostgres(data: unknown): Described {
  const message = data as PgMessage;
  const value = message.type === "pg-answer" ? summarizeResponse(message) : callIn(message).name;
  return plain(REQUEST_TYPES.has(message.type) ? "request" : "response", 0, {
    value: value.slice(0, LABEL_LENGTH_MAX),
  });
}

export function callIn(data: unknown): CallInfo {
  const message = data as PgMessage;
  return {
    name: message.type === "pg-query" ? summarizeSql(message.sql) : message.type.replace("pg-", ""),
    number: "n" in message ? message.n : null,
  };
}
