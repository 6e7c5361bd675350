/** Validates manual PostgreSQL requests from stories, and formats their responses. */
import { inOneLine } from "./core/printing.ts";
import type { Answer } from "./core/protocol.ts";
import { type RawRequest, refuse, type TerminalAdapter } from "../contract/terminal.ts";
import type { PostgresRequest } from "./driver.ts";

export const TERMINAL: TerminalAdapter = { order, inOneLine: (body) => inOneLine(body as Answer) };

function order({ sql, server }: RawRequest): PostgresRequest {
  if (typeof sql !== "string") return refuse("sql", "a text");
  if (server !== undefined && !Number.isSafeInteger(server)) return refuse("server", "a whole number");
  return { sql, login: { name: "", direct: false }, ...(typeof server === "number" && { server }) };
}
