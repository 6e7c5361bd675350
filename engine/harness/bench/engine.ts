/**
 * Benchmarks of the engine alone. They use a production bundle, because the development loader wraps functions and that
 * overhead would be measured.
 *
 * Timings run in a Web Worker, as they do for users, each in a fresh browser. Memory measurements run in Node, which
 * reports heap sizes.
 */
import { execFile } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { build } from "vite";
import type { Benchmark, Measurement } from "./benchmark.ts";
import { withBrowser } from "./browser.ts";
import type { RecordedRun } from "./recordings.ts";

const ENTRY = fileURLToPath(new URL("engine-program.ts", import.meta.url));
const FOLDER = fileURLToPath(new URL("../../../.tmp/bench/", import.meta.url));
const NODE_FLAGS = ["--expose-gc", "--max-old-space-size=3000"];
/** The young generation must hold a whole batch, so that the batch's allocations can be read from the heap size. */
const LARGE_YOUNG_GENERATION = "--max-semi-space-size=64";

let program: Promise<string> | null = null;

/** Runs one task of `engine-program.ts` in a Web Worker and returns its result. */
async function runInBrowser(name: string): Promise<unknown> {
  program ??= bundle();
  const code = readFileSync(await program, "utf8");
  return await withBrowser(async (browser) => {
    const page = await browser.newPage();
    return await page.evaluate(
      async ([text, argument]) => {
        const worker = new Worker(URL.createObjectURL(new Blob([text])));
        return await new Promise((resolve, reject) => {
          worker.addEventListener("message", ({ data }) => resolve(data));
          worker.addEventListener("error", ({ message }) => reject(new Error(message)));
          worker.postMessage([argument]);
        });
      },
      [code, name] as const,
    );
  });
}

/** Runs one task of `engine-program.ts` in Node and returns its output. */
async function runInNode(args: readonly string[], flags: readonly string[] = []): Promise<unknown> {
  program ??= bundle();
  const path = await program;
  const { stdout } = await promisify(execFile)(process.execPath, [...NODE_FLAGS, ...flags, path, ...args], {
    maxBuffer: 64_000_000,
  });
  return JSON.parse(stdout) as unknown;
}

async function bundle(): Promise<string> {
  const built = await build({
    configFile: false,
    logLevel: "warn",
    build: {
      write: false,
      target: "es2022",
      rolldownOptions: { input: ENTRY, output: { format: "iife", codeSplitting: false } },
      modulePreload: false,
    },
  });
  if (!("output" in built)) throw new Error("the engine's benchmark bundle was not built");
  mkdirSync(FOLDER, { recursive: true });
  const path = join(FOLDER, "engine.cjs");
  writeFileSync(path, built.output[0].code);
  return path;
}

/** Records a run for a page benchmark to open. */
export async function recordingOf(name: "crowded" | "busy" | "contending" | "keys"): Promise<RecordedRun> {
  return (await runInNode(["recording", name])) as RecordedRun;
}

type Row = readonly [name: string, unit: string, budget: number | null, better: Benchmark["better"]];

const SIM = "simulated s/s";

const TIMED: readonly Row[] = [
  ["engine-idle", SIM, 10_000, "higher"],
  ["engine-writes", SIM, 5_000, "higher"],
  ["engine-idle-10k-entries", SIM, 10_000, "higher"],
  ["engine-writes-10k-entries", SIM, 5_000, "higher"],
  ["recorded-idle", SIM, 2_000, "higher"],
  ["recorded-writes", SIM, 2_000, "higher"],
  ["recorded-idle-10k-entries", SIM, 2_000, "higher"],
  ["recorded-writes-10k-entries", SIM, 2_000, "higher"],
  ["recorded-idle-paper-timing", SIM, null, "higher"],
  ["core", "puts/s", null, "higher"],
  ["puts", "puts/s", 100_000, "higher"],
  ["etcd-puts", "puts/s", 100_000, "higher"],
  ["puts-at-1m-entries", "times the cost at 1,000", 1.5, "lower"],
  ["store-puts", "puts/s", 200_000, "higher"],
  ["store-reads", "reads/s", 500_000, "higher"],
  ["store-range", "ms", 1, "lower"],
  ["store-watchers", "times the cost with 10", 2, "lower"],
  ["store-checkpoint", "ms", null, "lower"],
  ["proposal-coding", "requests/s", null, "higher"],
  ["redis", "commands/s", null, "higher"],
  ["seek", "ms", 50, "lower"],
  ["lab-stories", "ms", 50, "lower"],
  ["lab-stories-worst", "ms", 50, "lower"],
  ["lab-stories-first", "ms", 50, "lower"],
];

const COUNTED: readonly Row[] = [
  ["put-wal-bytes", "bytes/put/member", null, "lower"],
  ["put-allocated", "bytes/put", null, "lower"],
  ["put-allocations", "objects/put", null, "lower"],
  ["put-retained", "bytes/put", null, "lower"],
  ["store-memory", "bytes/change", null, "lower"],
];

export function engineBenchmarks(): readonly Benchmark[] {
  const of = (rows: readonly Row[], run: (name: string) => Promise<unknown>): Benchmark[] =>
    rows.map(([name, unit, budget, better]) => ({
      name,
      unit,
      budget,
      better,
      measure: async () => (await run(name)) as Measurement,
    }));
  return [...of(TIMED, runInBrowser), ...of(COUNTED, (name) => runInNode([name], [LARGE_YOUNG_GENERATION]))];
}
