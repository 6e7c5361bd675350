/** The command table's entry type, and the context passed to command handlers. */
import type { Rng } from "../../../base/rng.ts";
import type { Keyspace } from "./keyspace.ts";
import type { RedisRules } from "./releases.ts";
import type { RedisReply } from "./reply.ts";

/** The context passed to a data command's handler. `args[0]` is the command name as the client sent it. */
export interface RedisCall {
  readonly keys: Keyspace;
  readonly args: readonly string[];
  readonly rng: Rng;
  /** Propagates these commands instead of the original, with relative times and random choices made deterministic. */
  rewrite(...commands: readonly (readonly string[])[]): void;
}

export type Handler = (call: RedisCall) => RedisReply;

export interface RedisCommandSpec {
  readonly name: string;
  /** The number of arguments, including the command name. -n means at least n. */
  readonly arity: number;
  /**
   * `write`: rejected by a replica. `noscript`: not allowed in scripts. `pubsub`: allowed while subscribed. `nomulti`:
   * not allowed between MULTI and EXEC. `stale`: allowed on a replica that refuses to serve stale data.
   */
  readonly flags: ReadonlySet<CommandFlag>;
  /** Null for commands that need the connection or the server (see `executor.ts` and `server-commands.ts`). */
  readonly handler: Handler | null;
  /** The release rule that introduced the command. */
  readonly rule?: keyof RedisRules;
  /** Set for container commands, whose first argument selects a subcommand with its own arity. */
  readonly subcommands?: readonly RedisCommandSpec[];
}

export type CommandFlag = "write" | "noscript" | "pubsub" | "nomulti" | "stale";

/** Builds a command table entry. `flags` is space-separated. */
export function command(name: string, arity: number, flags: string, handler: Handler | null = null): RedisCommandSpec {
  return { name, arity, flags: new Set(flags.split(" ").filter((flag) => flag !== "") as CommandFlag[]), handler };
}

/** Restricts entries to the releases that have `rule`, where they override earlier entries of the same name. */
export function since(rule: keyof RedisRules, ...rows: readonly RedisCommandSpec[]): RedisCommandSpec[] {
  return rows.map((row) => ({ ...row, rule }));
}

/** Returns argument `i`, which the arity check guarantees to exist. */
export function arg({ args }: { readonly args: readonly string[] }, i: number): string {
  return args[i] as string;
}
