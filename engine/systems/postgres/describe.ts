/** Describes PostgreSQL's client and replication messages for display. */
import type { Check, Health } from "./core/monitor.ts";
import { inOneLine } from "./core/printing.ts";
import type { ClientMessage, ServerMessage } from "./core/protocol.ts";
import type { StreamMessage } from "./core/replication.ts";
import { type Described, plain } from "../contract/describe.ts";
import type { CallNamed } from "../contract/system.ts";

type Said = ClientMessage | ServerMessage | StreamMessage | Check | Health;

const SHOWN = 32;
const ASKS: ReadonlySet<Said["type"]> = new Set([
  "pg-startup",
  "pg-query",
  "pg-cancel",
  "pg-follow",
  "pg-wal",
  "pg-check",
]);

/** A label for a query's last statement: its advisory lock function, its locking clause, or else its verb. */
function gist(sql: string): string {
  const last = sql.split(";").findLast((part) => part.trim() !== "") ?? "";
  return (/pg_\w*advisory\w+|FOR UPDATE/i.exec(last) ?? /\w+/.exec(last))?.[0] ?? "";
}

export function describePostgres(data: unknown): Described {
  const said = data as Said;
  const value = said.type === "pg-answer" ? inOneLine(said) : callIn(said).name;
  return plain(ASKS.has(said.type) ? "request" : "response", 0, { value: value.slice(0, SHOWN) });
}

export function callIn(data: unknown): CallNamed {
  const said = data as Said;
  return {
    name: said.type === "pg-query" ? gist(said.sql) : said.type.replace("pg-", ""),
    number: "n" in said ? said.n : null,
  };
}
