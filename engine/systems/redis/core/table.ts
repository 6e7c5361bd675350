/**
 * The command table: data commands with their handlers, and connection and server commands with only arity and flags.
 */
import { command, type RedisCommandSpec, since } from "./call.ts";
import { bitCommands } from "./commands/bits.ts";
import { hashCommands } from "./commands/hashes.ts";
import { keyCommands, objectSubcommands } from "./commands/keys.ts";
import { listCommands } from "./commands/lists.ts";
import { setCommands } from "./commands/sets.ts";
import { sortedSetAlgebra } from "./commands/sorted-set-algebra.ts";
import { sortedSetCommands } from "./commands/sorted-sets.ts";
import { stringCommands } from "./commands/strings.ts";
import type { RedisRules } from "./releases.ts";
import { conditionCommands } from "./commands/conditions.ts";

const BLOCKING: readonly RedisCommandSpec[] = [
  command("wait", 3, ""),
  command("blpop", -3, "write"),
  command("brpop", -3, "write"),
  command("blmove", 6, "write"),
  command("brpoplpush", 4, "write"),
  command("bzpopmin", -3, "write"),
  command("bzpopmax", -3, "write"),
];

/** The commands that `executor.ts` or the server implements directly. */
const OTHERS: readonly RedisCommandSpec[] = [
  command("ping", -1, "pubsub"),
  command("echo", 2, "stale"),
  command("time", 1, "stale"),
  command("select", 2, "stale"),
  command("quit", -1, "pubsub noscript stale"),
  command("reset", 1, "pubsub noscript stale"),
  command("hello", -1, "noscript stale"),
  command("auth", -2, "noscript stale"),
  command("multi", 1, "noscript stale"),
  command("exec", 1, "noscript stale"),
  command("discard", 1, "noscript stale"),
  command("watch", -2, "noscript stale"),
  command("unwatch", 1, "noscript stale"),
  command("eval", -3, "noscript"),
  command("evalsha", -3, "noscript"),
  command("eval_ro", -3, "noscript"),
  command("evalsha_ro", -3, "noscript"),
  command("fcall", -3, "noscript stale"),
  command("fcall_ro", -3, "noscript stale"),
  command("function", -2, "noscript"),
  command("script", -2, "noscript"),
  command("subscribe", -2, "pubsub noscript stale"),
  command("psubscribe", -2, "pubsub noscript stale"),
  command("unsubscribe", -1, "pubsub noscript stale"),
  command("punsubscribe", -1, "pubsub noscript stale"),
  command("publish", 3, "stale"),
  command("pubsub", -2, "stale"),
  ...BLOCKING.map((spec): RedisCommandSpec => ({ ...spec, flags: new Set([...spec.flags, "noscript"]) })),
  ...since("blockingInScripts", ...BLOCKING),
  ...since("waitAof", command("waitaof", 4, "")),
  command("config", -2, "noscript stale"),
  command("client", -2, "noscript stale"),
  command("command", -1, "stale"),
  command("debug", -2, "noscript stale"),
  command("info", -1, "stale"),
  command("role", 1, "noscript stale"),
  command("replicaof", 3, "noscript stale"),
  command("slaveof", 3, "noscript stale"),
  command("object", -2, ""),
  command("bgrewriteaof", 1, "noscript"),
  command("save", 1, "noscript nomulti"),
  command("bgsave", -1, "noscript"),
  command("lastsave", 1, "stale"),
  command("slowlog", -2, "stale"),
  command("acl", -2, "noscript stale"),
  command("cluster", -2, "stale"),
  command("readonly", 1, "stale"),
  command("readwrite", 1, "stale"),
  command("asking", 1, ""),
];

const ROWS: readonly RedisCommandSpec[] = [
  ...stringCommands,
  ...conditionCommands,
  ...keyCommands,
  ...hashCommands,
  ...listCommands,
  ...setCommands,
  ...sortedSetCommands,
  ...sortedSetAlgebra,
  ...bitCommands,
  ...OTHERS,
];

/** The container commands, whose first argument selects a subcommand with its own arity. */
const CONTAINERS: Readonly<Record<string, readonly RedisCommandSpec[]>> = {
  object: objectSubcommands,
  script: [
    command("load", 3, "noscript stale"),
    command("exists", -3, "noscript"),
    command("flush", -2, "noscript"),
    command("kill", 2, "noscript"),
  ],
  function: [
    command("load", -3, "write"),
    command("delete", 3, "write"),
    command("flush", -2, "write"),
    command("list", -2, ""),
    command("stats", 2, ""),
    command("kill", 2, ""),
    command("dump", 2, ""),
    command("restore", -3, "write"),
  ],
  config: [
    command("get", -3, "noscript"),
    command("set", -4, "noscript"),
    command("resetstat", 2, "noscript"),
    command("rewrite", 2, "noscript"),
  ],
  client: [
    command("id", 2, "noscript"),
    command("getname", 2, "noscript"),
    command("setname", 3, "noscript"),
    command("list", -2, "noscript"),
    command("kill", -3, "noscript"),
    command("unblock", -3, "noscript"),
    command("tracking", -3, "noscript"),
    command("caching", 3, "noscript"),
    ...since("clientSetInfo", command("setinfo", 4, "noscript"), command("no-touch", 3, "noscript")),
    command("getredir", 2, "noscript"),
    command("trackinginfo", 2, "noscript"),
    command("info", 2, "noscript"),
    command("reply", 3, "noscript"),
    command("no-evict", 3, "noscript"),
  ],
  slowlog: [command("get", -2, "stale"), command("len", 2, "stale"), command("reset", 2, "stale")],
  acl: [command("whoami", 2, "noscript stale"), command("list", 2, "noscript stale")],
  pubsub: [command("channels", -2, ""), command("numsub", -2, ""), command("numpat", 2, "")],
};

export type RedisCommandTable = ReadonlyMap<string, RedisCommandSpec>;

const tableCache = new Map<RedisRules, RedisCommandTable>();

/** The commands of a release, by name. */
export function commandsOf(rules: RedisRules): RedisCommandTable {
  const holds = ({ rule }: RedisCommandSpec): boolean => rule === undefined || rules[rule];
  const whole = (spec: RedisCommandSpec): RedisCommandSpec => {
    const subcommands = CONTAINERS[spec.name]?.filter(holds);
    return subcommands === undefined ? spec : { ...spec, subcommands };
  };
  const commands = tableCache.get(rules) ?? new Map(ROWS.filter(holds).map((spec) => [spec.name, whole(spec)]));
  tableCache.set(rules, commands);
  return commands;
}
