/** Describes Redis commands and replies for display. */
import { type Described, plain } from "../contract/describe.ts";
import type { CallInfo } from "../contract/system.ts";
import type { ClientCommand, RedisServerMessage } from "./core/protocol.ts";

const SHOWN = 32;

export function describeRedis(data: unknown): Described {
  const message = data as ClientCommand | RedisServerMessage | { readonly type: string };
  if (message.type === "cmd" && "args" in message)
    return plain("request", 0, { value: commandLabel(message.args).slice(0, SHOWN) });
  if (message.type === "reply" && "reply" in message) {
    const { reply } = message;
    return plain("response", 0, { value: "value" in reply ? String(reply.value).slice(0, SHOWN) : reply.type });
  }
  return plain("response", 0, { value: message.type });
}

/** Labels a script by the commands that it calls, because scripts are long and all begin alike. */
function commandLabel(args: readonly string[]): string {
  const [name = "", script = "", , ...rest] = args;
  if (name.toUpperCase() !== "EVAL") return args.join(" ");
  const calls = new Set(
    [...script.matchAll(/redis\.p?call\(\s*["'](\w+)/g)].map(([, call = ""]) => call.toUpperCase()),
  );
  return `EVAL {${[...calls].join(" ")}} ${rest.join(" ")}`;
}

export function callIn(data: unknown): CallInfo {
  const message = data as ClientCommand | RedisServerMessage;
  return {
    name: "args" in message ? String(message.args[0]) : message.type,
    number: "n" in message ? message.n : null,
  };
}
