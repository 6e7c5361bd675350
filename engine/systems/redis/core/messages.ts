/** Error messages for rejected commands, and one-line summaries of replies and values. */
import { lower, untilNul } from "./bytes.ts";
import type { CommandFlag, RedisCommandSpec } from "./call.ts";
import type { RedisRules } from "./releases.ts";
import { type RedisReply, wrongArity } from "./reply.ts";
import type { RedisValue } from "./values.ts";

export function unknownCommand(args: readonly string[], rules: RedisRules): string {
  const SHOWN = 128;
  let list = "";
  for (const arg of args.slice(1)) {
    if (list.length >= SHOWN) break;
    list += `'${untilNul(arg.slice(0, SHOWN - list.length))}' `;
  }
  const rest = args.length < 2 && rules.bareUnknownCommand ? "" : `, with args beginning with: ${list}`;
  return `ERR unknown command '${untilNul((args[0] ?? "").slice(0, SHOWN))}'${rest}`.replaceAll(/[\r\n]/g, " ");
}

/** Returns the error for a wrong number of arguments or an unknown subcommand, or null if the call is valid. */
export function arityError(spec: RedisCommandSpec, args: readonly string[]): string | null {
  const container = spec.subcommands;
  if (container !== undefined && args.length >= 2) {
    const sub = container.find(({ name }) => name === lower(args[1] as string));
    if (sub === undefined)
      return `ERR unknown subcommand '${(args[1] as string).slice(0, 128)}'. Try ${spec.name.toUpperCase()} HELP.`;
    return fits(sub.arity, args.length) ? null : wrongArity(`${spec.name}|${sub.name}`);
  }
  return fits(spec.arity, args.length) ? null : wrongArity(spec.name);
}

/** Whether the command, or the subcommand that `args` selects, has the flag. */
export function hasFlag(spec: RedisCommandSpec, args: readonly string[], flag: CommandFlag): boolean {
  const sub = spec.subcommands?.find(({ name }) => name === lower(args[1] ?? ""));
  return [spec, sub].some((one) => one?.flags.has(flag));
}

function fits(arity: number, count: number): boolean {
  return arity >= 0 ? count === arity : count >= -arity;
}

export function summarizeReply(reply: RedisReply): string {
  switch (reply.type) {
    case "array":
      return `[${reply.items.map(summarizeReply).join(", ")}]`;
    case "nil":
    case "nilarray":
      return "(nil)";
    default:
      return String(reply.value);
  }
}

export function summarizeValue(value: RedisValue): string {
  switch (value.type) {
    case "string":
      return value.text;
    case "hash":
      return [...value.fields].map(([field, text]) => `${field}=${text}`).join(", ");
    case "list":
      return value.items.join(", ");
    case "set":
      return [...value.members].join(", ");
    case "zset":
      return [...value.scores].map(([member, score]) => `${member}=${score}`).join(", ");
  }
}
