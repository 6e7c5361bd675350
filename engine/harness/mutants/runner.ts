/** Bundles a trial (a test program) with one source file mutated in memory, and runs it in a child process. */
import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { execPath } from "node:process";
import { fileURLToPath } from "node:url";
import { build, normalizePath, type Plugin } from "vite";
import type { SourceMutation } from "./mutation.ts";
import type { TrialRequest, TrialResult } from "./trial.ts";

const ENGINE = fileURLToPath(new URL("../..", import.meta.url));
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

export function sourceOf({ file }: SourceMutation): string {
  return readFileSync(join(ENGINE, file), "utf8");
}

/** Counts the occurrences of `find` in its file. There must be exactly one. */
export function matches(mutant: SourceMutation): number {
  return sourceOf(mutant).split(mutant.find).length - 1;
}

function plugin(mutant: SourceMutation): Plugin {
  const path = normalizePath(join(ENGINE, mutant.file));
  return {
    name: "mutant",
    enforce: "pre",
    load(module) {
      if (module !== path) return null;
      const parts = sourceOf(mutant).split(mutant.find);
      if (parts.length !== 2) throw new Error(`${mutant.name}: matches ${parts.length - 1} times in ${mutant.file}`);
      return parts.join(mutant.replace);
    },
  };
}

/** Bundles the trial with the mutant applied. */
export async function bundleMutant(
  mutant: SourceMutation | null,
  folder: string,
  name: string,
  trial: keyof typeof TRIALS = "raft",
): Promise<string> {
  await build({
    configFile: false,
    logLevel: "silent",
    plugins: mutant === null ? [] : [plugin(mutant)],
    ssr: { noExternal: true },
    build: {
      ssr: fileURLToPath(new URL(TRIALS[trial], import.meta.url)),
      outDir: folder,
      emptyOutDir: false,
      minify: false,
      target: "node20",
      rollupOptions: { output: { entryFileNames: `${name}.mjs`, format: "es", codeSplitting: false } },
    },
  });
  return join(folder, `${name}.mjs`);
}

export async function runTrial(program: string, request: TrialRequest): Promise<TrialResult> {
  const { out, failure } = await run(program, request);
  return failure === null ? (JSON.parse(out) as TrialResult) : { caughtBy: null, how: failure, also: [] };
}

/** The cases or properties that failed. */
export interface CasesResult {
  readonly failed: readonly { readonly name: string; readonly failure: string }[];
}

export async function runCases(program: string, request: object = {}): Promise<CasesResult> {
  const { out, failure } = await run(program, request);
  if (failure !== null) throw new Error(failure);
  return JSON.parse(out) as CasesResult;
}

/** Returns the program's output, and the failure if it did not exit normally. */
function run(program: string, request: object): Promise<{ readonly out: string; readonly failure: string | null }> {
  return new Promise((resolve) => {
    const child = spawn(execPath, [program, JSON.stringify(request)], {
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
