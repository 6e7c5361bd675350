/** Validates manual PostgreSQL requests from stories, and formats their responses. */
import { type RawRequest, refuse, type TerminalAdapter } from "../contract/terminal.ts";
import { summarizeResponse } from "./core/printing.ts";
import type { PgResponse } from "./core/protocol.ts";
import type { PostgresRequest } from "./driver.ts";

export const TERMINAL: TerminalAdapter = {
  order: parseTerminalRequest,
  inOneLine: (body) => summarizeResponse(body as PgResponse),
};

function parseTerminalRequest({ sql, server }: RawRequest): PostgresRequest {
  if (typeof sql !== "string") return refuse("sql", "a text");
  if (server !== undefined && !Number.isSafeInteger(server)) return refuse("server", "a whole number");
  return { sql, login: { name: "", direct: false }, ...(typeof server === "number" && { server }) };
}
