/** Benchmarks of the engine alone, from a production bundle. Each runs in a Web Worker of a fresh browser. */
import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { promisify } from "node:util";
import type { Measurement } from "./benchmark.ts";
import { withBrowser } from "./browser.ts";
import type { Build } from "./build.ts";
import { type Benchmark, SAME_RATE, SAME_TIME, timesBaseline, timesPeer } from "./definition.ts";
import { GO_CORE, GO_PUTS } from "./go-raft.ts";
import type { RecordedRun } from "./recordings.ts";

const NODE_FLAGS = ["--expose-gc", "--max-old-space-size=3000"];

/** Runs one task of `engine-program.ts` in a Web Worker and returns its result. */
async function runInBrowser(build: Build, name: string): Promise<Measurement> {
  const code = readFileSync(await build.program("engine-program"), "utf8");
  return await withBrowser(async (browser) => {
    const page = await browser.newPage();
    return await page.evaluate(
      async ([text, argument]) => {
        const worker = new Worker(URL.createObjectURL(new Blob([text])));
        return await new Promise<Measurement>((resolve, reject) => {
          worker.addEventListener("message", ({ data }) => resolve(data));
          worker.addEventListener("error", ({ message }) => reject(new Error(message)));
          worker.postMessage([argument]);
        });
      },
      [code, name] as const,
    );
  });
}

/** Runs a bundled program in Node and returns the JSON that it prints. */
export async function runInNode(program: string, args: readonly string[]): Promise<unknown> {
  const { stdout } = await promisify(execFile)(process.execPath, [...NODE_FLAGS, program, ...args], {
    maxBuffer: 64_000_000,
  });
  return JSON.parse(stdout) as unknown;
}

/** Records a run for a page benchmark to open. */
export async function recordingOf(
  build: Build,
  name: "crowded" | "busy" | "contending" | "queued" | "keys",
): Promise<RecordedRun> {
  return (await runInNode(await build.program("engine-program"), ["recording", name])) as RecordedRun;
}

type Row = Omit<Benchmark, "measure">;

const SIM = "simulated s/s";

const ROWS: readonly Row[] = [
  { name: "engine-writes", unit: SIM, better: "higher", budget: SAME_RATE, target: 5_000 },
  { name: "recorded-writes", unit: SIM, better: "higher", budget: timesBaseline(2), target: 2_000, headline: true },
  { name: "core", unit: "puts/s", better: "higher", budget: timesPeer(1.5), peer: GO_CORE, headline: true },
  {
    name: "puts",
    unit: "puts/s",
    better: "higher",
    budget: timesPeer(0.6),
    target: 100_000,
    peer: GO_PUTS,
    headline: true,
  },
  { name: "etcd-puts", unit: "puts/s", better: "higher", budget: SAME_RATE, target: 100_000 },
  { name: "seek", unit: "ms", better: "lower", budget: SAME_TIME, target: 50 },
  { name: "lab-stories-worst", unit: "ms", better: "lower", budget: timesBaseline(0.5), target: 50, headline: true },
];

export function engineBenchmarks(): readonly Benchmark[] {
  return ROWS.map((row) => ({ ...row, measure: ({ build }) => runInBrowser(build, row.name) }));
}
