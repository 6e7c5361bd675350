/**
 * `npm run mutants`: mutation testing. It injects each known bug into the engine and reports which check catches it.
 *
 * The unmodified engine must pass those checks first. The exit code is 1 if a mutant survives, or is caught only by
 * checks other than the expected one.
 */
import { mkdtempDisposable } from "node:fs/promises";
import { availableParallelism, tmpdir } from "node:os";
import { join } from "node:path";
import { oneOf, readArguments } from "../../engine/node/arguments.ts";
import { UsageError } from "../../engine/node/usage.ts";
import { CASE_NAMES } from "./cases.ts";
import { type Mutant, MUTANTS } from "./catalogue.ts";
import { INVARIANT_MUTANTS } from "./invariant-catalogue.ts";
import { LOCK_MUTANTS } from "./lock-catalogue.ts";
import { MEMBER_MUTANTS } from "./member-catalogue.ts";
import type { SourceMutation } from "./mutation.ts";
import { bundleMutants, type CaseTrial, runCases, runTrial, type TrialProgram } from "./runner.ts";
import { STORE_MUTANTS } from "./store-catalogue.ts";

const OWN_TRANSCRIPTS = join(import.meta.dirname, "../conformance/raft/testdata");
const SYSTEMS = ["raft", "etcd", "invariants", "locks"] as const;
const USAGE =
  "usage: mutants [--system raft|etcd|invariants|locks] [--only TEXT] [--seeds N] [--transcripts PATH] [--json]";
const [TEXT, SWITCH] = [{ type: "string" }, { type: "boolean" }] as const;
const FLAGS = { system: TEXT, only: TEXT, seeds: TEXT, transcripts: TEXT, json: SWITCH, help: SWITCH };

/** A mutant that a specific test case must catch. */
interface CaseMutant extends SourceMutation {
  readonly meant: string;
  /** The request that is passed to the trial. Without one, a trial starts with the case that is `meant`. */
  readonly request?: object;
}

const CATALOGUES: readonly { system: Options["system"]; trial: CaseTrial; mutants: readonly CaseMutant[] }[] = [
  { system: "etcd", trial: "store", mutants: STORE_MUTANTS },
  { system: "etcd", trial: "member", mutants: MEMBER_MUTANTS },
  { system: "invariants", trial: "invariant", mutants: INVARIANT_MUTANTS },
  { system: "locks", trial: "lock", mutants: LOCK_MUTANTS },
];

interface Options {
  /** Null selects all systems. */
  readonly system: (typeof SYSTEMS)[number] | null;
  readonly only: string;
  readonly seeds: number;
  readonly transcripts: string;
  readonly json: boolean;
}

/** The result for one mutant: the expected check that caught it, and any other checks that did. */
export interface MutantResult {
  readonly mutant: { readonly name: string; readonly meant: readonly string[] };
  readonly caughtBy: string | null;
  readonly how: string;
  readonly also: readonly string[];
}

export async function mutants(args: readonly string[]): Promise<number> {
  const options = parse(args);
  const chosen = <T extends SourceMutation>(system: Options["system"], all: readonly T[]): readonly T[] =>
    all.filter(({ name }) => (options.system ?? system) === system && name.includes(options.only));
  const raftMutants = chosen("raft", MUTANTS);
  const catalogues = CATALOGUES.map(({ system, trial, mutants: all }) => ({ trial, wanted: chosen(system, all) }));
  await using temporary = await mkdtempDisposable(join(tmpdir(), "lockstep-mutants-"));
  const folder = temporary.path;
  const raft = raftMutants.length === 0 ? null : await bundleMutants(raftMutants, folder);
  const trials = await Promise.all(
    catalogues
      .filter(({ wanted }) => wanted.length > 0)
      .map(async ({ trial, wanted }) => ({ wanted, programOf: await bundleMutants(wanted, folder, trial) })),
  );
  const baselines = await inParallel(
    [
      ...trials.map(
        ({ programOf }) =>
          () =>
            checkCasesBaseline(programOf(null)),
      ),
      ...(raft === null ? [] : [() => checkRaftBaseline(raft(null), options)]),
    ],
    (check) => check(),
  );
  const baselineFailure = baselines.find((failure) => failure !== null) ?? null;
  if (baselineFailure !== null) {
    print(`The unmodified engine fails, so no mutant was run: ${baselineFailure}`);
    return 1;
  }
  const rows: MutantResult[] = [];
  for (const { wanted, programOf } of trials)
    rows.push(...(await runCaseMutants(wanted, programOf, options.json ? null : print)));
  if (raft !== null) rows.push(...(await runRaftMutants(raftMutants, raft, options)));
  const survivors = rows.filter(({ caughtBy }) => caughtBy === null);
  if (options.json)
    print(JSON.stringify(rows.map(({ mutant, ...rest }) => ({ name: mutant.name, meant: mutant.meant, ...rest }))));
  else print(`${rows.length - survivors.length} caught, ${survivors.length} not`);
  return survivors.length === 0 ? 0 : 1;
}

function parse(args: readonly string[]): Options {
  const { flags, operands } = readArguments(args, FLAGS);
  const { only = "", transcripts = OWN_TRANSCRIPTS, json = false } = flags;
  const seeds = Number(flags.seeds ?? 60);
  if (flags.help || operands.length > 0 || !Number.isSafeInteger(seeds) || seeds < 1) throw new UsageError(USAGE);
  const system = flags.system === undefined ? null : oneOf("--system", flags.system, SYSTEMS);
  return { system, only, seeds, transcripts, json };
}

/**
 * Runs the Raft checks without a mutant.
 *
 * @returns the failure, or null
 */
async function checkRaftBaseline(program: TrialProgram, { transcripts }: Options): Promise<string | null> {
  const meant = ["transcripts"] as const;
  for (const stage of CASE_NAMES) {
    const { caughtBy, how, also } = await runTrial(program, {
      meant,
      stage,
      seeds: 1,
      transcripts: stage === CASE_NAMES[0] ? transcripts : null,
    });
    if (caughtBy !== null || also.length > 0) return `${stage}: ${caughtBy ?? also.join(", ")} (${how})`;
  }
  return null;
}

async function runRaftMutants(
  chosen: readonly Mutant[],
  programOf: (mutant: Mutant) => TrialProgram,
  options: Options,
): Promise<readonly MutantResult[]> {
  return inParallel(chosen, async (mutant): Promise<MutantResult> => {
    const program = programOf(mutant);
    const { seeds, transcripts } = options;
    const result = await runTrial(program, { meant: mutant.meant, stage: mutant.stage ?? null, seeds, transcripts });
    const row = { mutant, ...result };
    if (!options.json) print(formatResult(row));
    return row;
  });
}

/**
 * Runs a trial's cases without a mutant.
 *
 * @returns the failures, or null
 */
async function checkCasesBaseline(program: TrialProgram): Promise<string | null> {
  const { failed } = await runCases(program);
  return failed.length === 0 ? null : failed.map(({ name, failure }) => `${name}: ${failure}`).join("; ");
}

function runCaseMutants(
  chosen: readonly CaseMutant[],
  programOf: (mutant: CaseMutant) => TrialProgram,
  report: ((formatResult: string) => void) | null,
): Promise<readonly MutantResult[]> {
  return inParallel(chosen, async (mutant): Promise<MutantResult> => {
    const { meant, request = { meant } } = mutant;
    const { failed } = await runCases(programOf(mutant), request);
    const hit = failed.find(({ name }) => name === meant);
    const row: MutantResult = {
      mutant: { name: mutant.name, meant: [meant] },
      caughtBy: hit?.name ?? null,
      how: hit?.failure ?? "every case",
      also: failed.flatMap(({ name }) => (name === meant ? [] : [name])),
    };
    report?.(formatResult(row));
    return row;
  });
}

/** Runs one item per processor at a time, and at most four. */
async function inParallel<T, R>(items: readonly T[], work: (item: T) => Promise<R>): Promise<readonly R[]> {
  const results: R[] = [];
  const waiting = [...items];
  const worker = async (): Promise<void> => {
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) results.push(await work(next));
  };
  await Promise.all(Array.from({ length: Math.min(availableParallelism(), 4) }, worker));
  return results;
}

function formatResult({ mutant: { name, meant }, caughtBy, how, also }: MutantResult): string {
  const verdict = caughtBy ?? `NOT CAUGHT by ${meant.join(", ")}`;
  const others = also.length > 0 ? `; also ${also.join(", ")}` : "";
  return `${caughtBy === null ? "FAILED" : "ok    "} ${name.padEnd(76)} ${verdict.padEnd(22)} ${shortened(how)}${others}`;
}

function print(text: string): void {
  process.stdout.write(`${text}\n`);
}

function shortened(text: string): string {
  return text.length > 120 ? `${text.slice(0, 119)}…` : text;
}
