import { parseArgs } from "node:util";
import { FUZZED_PROGRAMS } from "../../engine/verify/fuzz/locks.ts";
import { UsageError } from "../../engine/node/usage.ts";

const USAGE =
  "usage: sim --seeds A..B [--seconds N] [--system register|etcd | --labs [--program ID]] [--json] [--trace]";
const DEFAULT_SECONDS = 8;

const FLAGS = {
  seeds: { type: "string", default: "1..100" },
  seconds: { type: "string", default: String(DEFAULT_SECONDS) },
  system: { type: "string", default: "register" },
  labs: { type: "boolean", default: false },
  program: { type: "string" },
  json: { type: "boolean", default: false },
  trace: { type: "boolean", default: false },
} as const;

export interface FuzzOptions {
  readonly from: number;
  readonly to: number;
  readonly seconds: number;
  readonly system: "register" | "etcd";
  readonly labs: boolean;
  readonly program: string | undefined;
  readonly json: boolean;
  readonly trace: boolean;
}

export function parseOptions(args: readonly string[]): FuzzOptions {
  const { seeds, system, program, labs, json, trace, ...rest } = flagsOf(args);
  const [, first, last = first] = /^(\d+)(?:\.\.(\d+))?$/.exec(seeds) ?? [];
  const [from, to, seconds] = [Number(first), Number(last), Number(rest.seconds)];
  const isValid = Number.isSafeInteger(to) && from <= to && seconds > 0 && Number.isFinite(seconds);
  if (!isValid || (system !== "register" && system !== "etcd")) throw new UsageError(USAGE);
  const programs = FUZZED_PROGRAMS.map(({ id }) => id);
  if (program !== undefined && !programs.includes(program))
    throw new UsageError(`"${program}" is not a fuzzed lock program. Choose one of: ${programs.join(", ")}`);
  return { from, to, seconds, system, labs: labs || program !== undefined, program, json, trace };
}

function flagsOf(args: readonly string[]): ReturnType<typeof parseArgs<{ options: typeof FLAGS }>>["values"] {
  try {
    return parseArgs({ args: [...args], options: FLAGS }).values;
  } catch {
    throw new UsageError(USAGE);
  }
}

export function replayCommand(seed: number, { labs, program, system, seconds }: FuzzOptions): string {
  const flags = [
    labs ? "--labs" : system !== "register" && `--system ${system}`,
    program !== undefined && `--program ${program}`,
    seconds !== DEFAULT_SECONDS && `--seconds ${seconds}`,
  ];
  // PowerShell can drop the `--` unless npm is called as npm.cmd.
  const npm = process.platform === "win32" ? "npm.cmd" : "npm";
  return [`${npm} run sim --`, ...flags.filter((flag) => flag !== false), `--seeds ${seed}..${seed} --trace`].join(" ");
}
