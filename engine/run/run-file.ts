/** Serializes a run for a shared link or a run file. docs/reference/links.md describes the fields. */
import type { RunSpec } from "./config.ts";
import { type Branch, type Branches, divergenceOf } from "./branches.ts";
import { ENGINE_VERSION, HASH_RECIPE } from "./version.ts";

export interface RunLimits {
  /** Size of the JSON. */
  readonly bytes: number;
  readonly commands: number;
  readonly events: number;
  readonly futures: number;
}

/** Opening a link replays its events first. At the limit that takes about 6 s for Raft and 20 s for etcd. */
export const LINK_LIMITS: RunLimits = { bytes: 2 ** 20, commands: 10_000, events: 2_000_000, futures: 50 };
export const FILE_LIMITS: RunLimits = { bytes: 2 ** 28, commands: 1_000_000, events: 50_000_000, futures: 1_000 };

export const RUN_FILE_FORM = 1;
export const RUN_FILE_ENDING = ".lockstep.json";

export interface RunToShare extends Branch, Branches {
  readonly spec: RunSpec;
  readonly hash: string;
  /** UI state, such as the speed and the selected panel. */
  readonly view?: object;
  /** The title and captions, if the run plays as a story. */
  readonly story?: object | undefined;
}

/** The version fields come first, so that they can be read from a truncated link. */
export function bodyOf({ spec, commands, at, n, hash, view, story, name, futures = [] }: RunToShare): object {
  const others = futures.map((branch) => {
    const after = divergenceOf(commands, branch.commands)?.commands ?? commands.length;
    return { name: branch.name, after, commands: branch.commands.slice(after), n: branch.n, at: branch.at };
  });
  const { engine = ENGINE_VERSION, seed, config } = spec;
  const run = { v: engine, recipe: HASH_RECIPE, story, seed, config, commands, at, n, hash, view, name };
  return others.length === 0 ? run : { ...run, futures: others };
}

/** A story's file is laid out for people and for diffs: its text is indented, and each command has one line. */
export function runFileOf(run: RunToShare): string {
  const file = { lockstep: RUN_FILE_FORM, ...bodyOf(run) };
  if (run.story === undefined) return `${JSON.stringify(file)}\n`;
  const fields = Object.entries(file).flatMap(([name, value]: [string, unknown]) =>
    value === undefined ? [] : `"${name}": ${name === "story" ? JSON.stringify(value, null, 2) : withItemLines(value)}`,
  );
  return `{\n${indented(fields.join(",\n"))}\n}\n`;
}

function withItemLines(value: unknown): string {
  if (!Array.isArray(value) || value.length === 0) return JSON.stringify(value);
  return `[\n${indented(value.map((item) => JSON.stringify(item)).join(",\n"))}\n]`;
}

const indented = (lines: string): string => `  ${lines.replaceAll("\n", "\n  ")}`;
