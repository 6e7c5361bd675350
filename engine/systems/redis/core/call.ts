/** The command table's entry type, and the context passed to command handlers. */
import type { Rng } from "../../../base/rng.ts";
import type { Keyspace } from "./keyspace.ts";
import type { RedisRules } from "./releases.ts";
import type { RedisReply } from "./reply.ts";

/** What the handler of a data command has. `args[0]` is the command's name as it was typed. */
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
  /** With the name; negative: at least so many. */
  readonly arity: number;
  /**
   * `write`: rejected by a replica. `noscript`: not allowed in scripts. `pubsub`: allowed while subscribed. `nomulti`:
   * not allowed between MULTI and EXEC. `stale`: allowed on a replica that refuses to serve stale data.
   */
  readonly flags: ReadonlySet<CommandFlag>;
  /** Null for those that need a connection or the server (`executor.ts`, `server-commands.ts`). */
  readonly handler: Handler | null;
  /** The release rule that introduced the command. */
  readonly rule?: keyof RedisRules;
  /** Of those whose first argument picks one of several, each with its own arity. */
  readonly subcommands?: readonly RedisCommandSpec[];
}

export type CommandFlag = "write" | "noscript" | "pubsub" | "nomulti" | "stale";

/** Reads a table row: name, arity, flags apart by spaces. */
export function command(name: string, arity: number, flags: string, handler: Handler | null = null): RedisCommandSpec {
  return { name, arity, flags: new Set(flags.split(" ").filter((flag) => flag !== "") as CommandFlag[]), handler };
}

/** Rows that count only where the rule holds. There they take the place of earlier rows of the same name. */
export function since(rule: keyof RedisRules, ...rows: readonly RedisCommandSpec[]): RedisCommandSpec[] {
  return rows.map((row) => ({ ...row, rule }));
}

/** An argument that the arity promises. */
export function arg({ args }: { readonly args: readonly string[] }, i: number): string {
  return args[i] as string;
}
