/**
 * Bundles a trial (a test program) once with all of its mutants, and runs it in a child process for each. A mutated file
 * is in the bundle several times, behind a module that exports the copy that the process's environment names.
 */
import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { env, execArgv, execPath } from "node:process";
import { fileURLToPath } from "node:url";
import { build, normalizePath, type Plugin } from "vite";
import type { SourceMutation } from "./mutation.ts";
import type { TrialRequest, TrialResult } from "./trial.ts";

const ENGINE = fileURLToPath(new URL("../../engine", import.meta.url));
/** The entry point that is bundled for each catalogue. */
const TRIALS = {
  raft: "trial.ts",
  store: "store-trial.ts",
  member: "member-trial.ts",
  invariant: "invariant-trial.ts",
  lock: "lock-trial.ts",
} as const;
export type CaseTrial = Exclude<keyof typeof TRIALS, "raft">;
/** A mutant may loop forever. The timeout detects that, but does not count as the expected check. */
const TRIAL_MS_MAX = 120_000;
/** A trial inherits the V8 flags of this process but not its loader. Every core already runs a trial. */
const NODE_FLAGS = [
  ...execArgv.filter((flag) => /^--(?:max-semi-space-size|interrupt-budget)=/.test(flag)),
  "--min-semi-space-size=16",
  "--single-threaded-gc",
];
const CHOICE = "LOCKSTEP_MUTANT";

function sourceOf({ file }: SourceMutation): string {
  return readFileSync(join(ENGINE, file), "utf8");
}

/** Counts the occurrences of `find` in its file. There must be exactly one. */
export function matches(mutant: SourceMutation): number {
  return sourceOf(mutant).split(mutant.find).length - 1;
}

function mutatedSource(mutant: SourceMutation): string {
  const parts = sourceOf(mutant).split(mutant.find);
  if (parts.length !== 2) throw new Error(`${mutant.name}: matches ${parts.length - 1} times in ${mutant.file}`);
  return parts.join(mutant.replace);
}

function plugin(mutants: readonly SourceMutation[]): Plugin {
  const pathOf = ({ file }: SourceMutation): string => normalizePath(join(ENGINE, file));
  // A copy stays in its file's folder, so that its imports resolve.
  const copyOf = (path: string, name: number | string): string => `${path}.copy-${name}.ts`;
  const copies = new Map(
    mutants.flatMap((mutant, k) => [
      [copyOf(pathOf(mutant), k), mutatedSource(mutant)],
      [copyOf(pathOf(mutant), "original"), sourceOf(mutant)],
    ]),
  );
  return {
    name: "mutants",
    enforce: "pre",
    resolveId: (id) => (copies.has(id) ? id : null),
    async load(path) {
      const own = mutants.flatMap((mutant, k) => (pathOf(mutant) === path ? k : []));
      if (own.length === 0) return copies.get(path) ?? null;
      const { exports } = await this.load({ id: copyOf(path, "original") });
      const imports = ["original", ...own].map((k) => `import * as copy_${k} from ${JSON.stringify(copyOf(path, k))};`);
      const chosen = `{ ${own.map((k) => `${k}: copy_${k}`).join()} }[process.env.${CHOICE}] ?? copy_original`;
      return `${imports.join("")}export const { ${exports.join()} } = ${chosen};`;
    },
  };
}

/** A trial's bundle, and the mutant that is switched on in it. */
export interface TrialProgram {
  readonly file: string;
  readonly mutant: number | null;
}

/** @returns the program for one of the mutants, or with null for the unmodified engine */
export async function bundleMutants(
  mutants: readonly SourceMutation[],
  folder: string,
  trial: keyof typeof TRIALS = "raft",
): Promise<(mutant: SourceMutation | null) => TrialProgram> {
  await build({
    configFile: false,
    logLevel: "silent",
    plugins: [plugin(mutants)],
    ssr: { noExternal: true },
    build: {
      ssr: fileURLToPath(new URL(TRIALS[trial], import.meta.url)),
      outDir: folder,
      emptyOutDir: false,
      minify: false,
      target: "node26",
      rollupOptions: { output: { entryFileNames: `${trial}.mjs`, format: "es", codeSplitting: false } },
    },
  });
  return (mutant) => ({ file: join(folder, `${trial}.mjs`), mutant: mutant && mutants.indexOf(mutant) });
}

export async function runTrial(program: TrialProgram, request: TrialRequest): Promise<TrialResult> {
  const { out, failure } = await run(program, request);
  return failure === null ? (JSON.parse(out) as TrialResult) : { caughtBy: null, how: failure, also: [] };
}

/** The cases or properties that failed. */
export interface CasesResult {
  readonly failed: readonly { readonly name: string; readonly failure: string }[];
}

export async function runCases(program: TrialProgram, request: object = {}): Promise<CasesResult> {
  const { out, failure } = await run(program, request);
  if (failure !== null) throw new Error(failure);
  return JSON.parse(out) as CasesResult;
}

/** Returns the program's output, and the failure if it did not exit normally. */
function run(
  { file, mutant }: TrialProgram,
  request: object,
): Promise<{ readonly out: string; readonly failure: string | null }> {
  return new Promise((resolve) => {
    const child = spawn(execPath, [...NODE_FLAGS, file, JSON.stringify(request)], {
      env: { ...env, [CHOICE]: String(mutant) },
      stdio: ["ignore", "pipe", "pipe"],
      timeout: TRIAL_MS_MAX,
      killSignal: "SIGKILL",
    });
    let out = "";
    let errors = "";
    child.stdout.on("data", (chunk: Buffer) => (out += chunk.toString()));
    child.stderr.on("data", (chunk: Buffer) => (errors += chunk.toString()));
    child.on("close", (code) => {
      resolve({ out, failure: code === 0 ? null : `exited with ${code ?? "a signal"}: ${errors.slice(-300)}` });
    });
  });
}
