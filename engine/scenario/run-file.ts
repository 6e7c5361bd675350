/** A run as it is handed to somebody else: the body of a link, or a file. `app/playback/live` reads both; docs/links.md has the fields. */
import type { RunSpec } from "./config.ts";
import { type Branch, type Branches, divergenceOf } from "./branches.ts";
import { ENGINE_VERSION, HASH_RECIPE } from "./version.ts";

export interface RunLimits {
  /** Of its JSON. */
  readonly bytes: number;
  readonly commands: number;
  readonly events: number;
  readonly futures: number;
}

/** Whoever opens a link sees its events replayed first: for some six seconds with Raft, twenty with etcd. */
export const LINK_LIMITS: RunLimits = { bytes: 2 ** 20, commands: 10_000, events: 2_000_000, futures: 50 };
export const FILE_LIMITS: RunLimits = { bytes: 2 ** 28, commands: 1_000_000, events: 50_000_000, futures: 50 };

export const RUN_FILE_FORM = 1;
export const RUN_FILE_ENDING = ".lockstep.json";

export interface RunToShare extends Branch, Branches {
  readonly spec: RunSpec;
  readonly hash: string;
  /** How the page looked. */
  readonly view?: object;
}

/** The versions stand first, so that they are known of one that was cut short. */
export function bodyOf({ spec, commands, at, n, hash, view, name, futures = [] }: RunToShare): object {
  const others = futures.slice(-LINK_LIMITS.futures).map((future) => {
    const after = divergenceOf(commands, future.commands)?.commands ?? commands.length;
    return { name: future.name, after, commands: future.commands.slice(after), n: future.n, at: future.at };
  });
  const { engine = ENGINE_VERSION, seed, config } = spec;
  const run = { v: engine, recipe: HASH_RECIPE, seed, config, commands, at, n, hash, view, name };
  return others.length === 0 ? run : { ...run, futures: others };
}

export function runFileOf(run: RunToShare): string {
  return `${JSON.stringify({ lockstep: RUN_FILE_FORM, ...bodyOf(run) })}\n`;
}
