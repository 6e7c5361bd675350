/**
 * Benchmarks of the engine alone, from a production bundle.
 *
 * Timings run in a Web Worker, as they do for users, each in a fresh browser. Memory measurements run in Node, which
 * reports heap sizes.
 */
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
/** The young generation must hold a whole batch, so that the batch's allocations can be read from the heap size. */
const LARGE_YOUNG_GENERATION = "--max-semi-space-size=64";

/** Runs one task of `engine-program.ts` in a Web Worker and returns its result. */
async function runInBrowser(build: Build, name: string): Promise<unknown> {
  const code = readFileSync(await build.program("engine-program"), "utf8");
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

/** Runs a bundled program in Node and returns the JSON that it prints. */
export async function runInNode(
  program: string,
  args: readonly string[],
  flags: readonly string[] = [],
): Promise<unknown> {
  const { stdout } = await promisify(execFile)(process.execPath, [...NODE_FLAGS, ...flags, program, ...args], {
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

const TIMED: readonly Row[] = [
  { name: "engine-idle", unit: SIM, better: "higher", budget: SAME_RATE, target: 10_000 },
  { name: "engine-writes", unit: SIM, better: "higher", budget: SAME_RATE, target: 5_000 },
  { name: "engine-idle-10k-entries", unit: SIM, better: "higher", budget: SAME_RATE, target: 10_000 },
  { name: "engine-writes-10k-entries", unit: SIM, better: "higher", budget: SAME_RATE, target: 5_000 },
  { name: "recorded-idle", unit: SIM, better: "higher", budget: SAME_RATE, target: 2_000 },
  { name: "recorded-writes", unit: SIM, better: "higher", budget: timesBaseline(2), target: 2_000, headline: true },
  { name: "recorded-idle-10k-entries", unit: SIM, better: "higher", budget: SAME_RATE, target: 2_000 },
  { name: "recorded-writes-10k-entries", unit: SIM, better: "higher", budget: SAME_RATE, target: 2_000 },
  { name: "recorded-idle-paper-timing", unit: SIM, better: "higher", budget: null },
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
  { name: "puts-at-1m-entries", unit: "times the cost at 1,000", better: "lower", budget: 1.5 },
  { name: "store-puts", unit: "puts/s", better: "higher", budget: SAME_RATE, target: 200_000 },
  { name: "store-reads", unit: "reads/s", better: "higher", budget: SAME_RATE, target: 500_000 },
  { name: "store-range", unit: "ms", better: "lower", budget: SAME_TIME, target: 1 },
  { name: "store-watchers", unit: "times the cost with 10", better: "lower", budget: 2 },
  { name: "store-checkpoint", unit: "ms", better: "lower", budget: null },
  { name: "proposal-coding", unit: "requests/s", better: "higher", budget: null },
  { name: "redis", unit: "commands/s", better: "higher", budget: null },
  { name: "seek", unit: "ms", better: "lower", budget: SAME_TIME, target: 50 },
  { name: "lab-stories", unit: "ms", better: "lower", budget: SAME_TIME, target: 50 },
  { name: "lab-stories-worst", unit: "ms", better: "lower", budget: timesBaseline(0.5), target: 50, headline: true },
  { name: "lab-stories-first", unit: "ms", better: "lower", budget: SAME_TIME, target: 50 },
];

const COUNTED: readonly Row[] = [
  { name: "put-wal-bytes", unit: "bytes/put/member", better: "lower", budget: null },
  { name: "put-allocated", unit: "bytes/put", better: "lower", budget: null },
  { name: "put-allocations", unit: "objects/put", better: "lower", budget: null },
  { name: "put-retained", unit: "bytes/put", better: "lower", budget: null },
  { name: "store-memory", unit: "bytes/change", better: "lower", budget: null },
];

export function engineBenchmarks(): readonly Benchmark[] {
  const of = (rows: readonly Row[], run: (build: Build, name: string) => Promise<unknown>): Benchmark[] =>
    rows.map((row) => ({ ...row, measure: async ({ build }) => (await run(build, row.name)) as Measurement }));
  return [
    ...of(TIMED, runInBrowser),
    ...of(COUNTED, async (build, name) =>
      runInNode(await build.program("engine-program"), [name], [LARGE_YOUNG_GENERATION]),
    ),
  ];
}
