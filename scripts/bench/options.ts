/** The command line of `npm run bench`. */
import { parseArgs } from "node:util";
import { UsageError } from "../../engine/node/usage.ts";
import { BASELINE, type Benchmark } from "./definition.ts";

export const COMPARISON_ROUNDS = 3;

export const USAGE = `Usage: npm run bench -- [--peers] [--against COMMIT] [--rounds N] [--only NAME]… [--all] [--long] [--json]

  --peers            compare with go.etcd.io/raft and a real etcd; needs Go
  --against COMMIT   compare with an earlier commit; the budgets refer to ${BASELINE}
  --rounds N         measurements of each side (default: ${COMPARISON_ROUNDS} in a comparison, otherwise 1)
  --only NAME        run this benchmark; can be repeated
  --all              run every benchmark in a comparison, not only the main ones
  --long             measure memory over a full hour
  --json             print JSON`;

export interface Options {
  readonly help: boolean;
  readonly json: boolean;
  /** Runs for the full hour that a budget covers, instead of extrapolating from a shorter run. */
  readonly long: boolean;
  readonly all: boolean;
  readonly only: readonly string[];
  readonly peers: boolean;
  readonly against: string | null;
  readonly rounds: number | null;
}

export function readOptions(args: readonly string[]): Options {
  const { against = null, rounds, ...rest } = parse(args);
  if (rounds !== undefined && !/^[1-9]\d{0,2}$/.test(rounds))
    throw new UsageError(`--rounds takes a whole number from 1 to 999, not "${rounds}".`);
  if (against === "") throw new UsageError(`--against takes a commit, such as ${BASELINE}.`);
  if (rest.all && rest.only.length > 0) throw new UsageError("Use either --all or --only.");
  return { ...rest, against, rounds: rounds === undefined ? null : Number(rounds) };
}

function parse(args: readonly string[]) {
  const flag = { type: "boolean", default: false } as const;
  const text = { type: "string" } as const;
  const only = { type: "string", multiple: true, default: [] as string[] } as const;
  const options = { help: flag, json: flag, long: flag, all: flag, peers: flag, only, against: text, rounds: text };
  try {
    return parseArgs({ args: [...args], options }).values;
  } catch (error) {
    throw new UsageError(`${(error as Error).message.split(/\.\s/, 1)[0]}.\n\n${USAGE}`);
  }
}

export function select(benchmarks: readonly Benchmark[], { only, all, peers, against }: Options): readonly Benchmark[] {
  const names = benchmarks.map(({ name }) => name);
  const unknown = only.filter((name) => !names.includes(name));
  if (unknown.length > 0)
    throw new UsageError(`Unknown benchmark: ${unknown.join(", ")}. Choose from: ${names.join(", ")}`);
  if (only.length > 0) return benchmarks.filter(({ name }) => only.includes(name));
  if (all || (!peers && against === null)) return benchmarks;
  return benchmarks.filter(
    ({ peer, headline }) => (peers && peer !== undefined) || (against !== null && headline === true),
  );
}
