/** Validates manual Redis commands from stories and links, and formats their replies. */
import { type RawRequest, refuse, type TerminalAdapter } from "../contract/terminal.ts";
import { summarizeReply } from "./core/messages.ts";
import type { RedisAnswer } from "./driver.ts";

export const TERMINAL: TerminalAdapter = {
  order: parseTerminalRequest,
  inOneLine: (body) => summarizeReply((body as RedisAnswer).reply) || '""',
};

function parseTerminalRequest({ args, server }: RawRequest): object {
  if (!Array.isArray(args) || args.length === 0 || !args.every((arg) => typeof arg === "string"))
    return refuse("args", "texts, one at least");
  if (server !== undefined && !Number.isSafeInteger(server)) return refuse("server", "a whole number");
  return server === undefined ? { args } : { args, server };
}
