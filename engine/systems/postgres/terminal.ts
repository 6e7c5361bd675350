/** Validates manual PostgreSQL requests from stories, and formats their responses. */
import { type RawRequest, refuse, type TerminalAdapter } from "../contract/terminal.ts";
import { inOneLine } from "./core/printing.ts";
import type { PgResponse } from "./core/protocol.ts";
import type { PostgresRequest } from "./driver.ts";

export const TERMINAL: TerminalAdapter = { order, inOneLine: (body) => inOneLine(body as PgResponse) };

function order({ sql, server }: RawRequest): PostgresRequest {
  if (typeof sql !== "string") return refuse("sql", "a text");
  if (server !== undefined && !Number.isSafeInteger(server)) return refuse("server", "a whole number");
  return { sql, login: { name: "", direct: false }, ...(typeof server === "number" && { server }) };
}
