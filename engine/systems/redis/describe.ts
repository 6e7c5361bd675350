/** Describes Redis commands and replies for display. */
import type { ClientCommand, ServerMessage } from "./core/protocol.ts";
import { type Described, plain } from "../contract/describe.ts";
import type { CallNamed } from "../contract/system.ts";

const SHOWN = 32;

export function describeRedis(data: unknown): Described {
  const said = data as ClientCommand | ServerMessage | { readonly type: string };
  if (said.type === "cmd" && "args" in said)
    return plain("request", 0, { value: commandWords(said.args).slice(0, SHOWN) });
  if (said.type === "reply" && "reply" in said) {
    const { reply } = said;
    return plain("response", 0, { value: "value" in reply ? String(reply.value).slice(0, SHOWN) : reply.type });
  }
  return plain("response", 0, { value: said.type });
}

/** Labels a script by the commands that it calls, because scripts are long and all begin alike. */
function commandWords(args: readonly string[]): string {
  const [name = "", script = "", , ...rest] = args;
  if (name.toUpperCase() !== "EVAL") return args.join(" ");
  const calls = new Set(
    [...script.matchAll(/redis\.p?call\(\s*["'](\w+)/g)].map(([, call = ""]) => call.toUpperCase()),
  );
  return `EVAL {${[...calls].join(" ")}} ${rest.join(" ")}`;
}

export function callIn(data: unknown): CallNamed {
  const said = data as ClientCommand | ServerMessage;
  return { name: "args" in said ? String(said.args[0]) : said.type, number: "n" in said ? said.n : null };
}
