/** The entry point that `scaling.ts` bundles. It measures the workload that its argument names, and prints JSON. */
import { present } from "../../engine/base/assert.ts";
import { type Measurement, median } from "./benchmark.ts";
import { repeated, type Work, type Workload, type WorkloadName, WORKLOADS } from "./scaling-workloads.ts";

export interface Scaling {
  readonly time: Measurement;
  readonly memory: Measurement;
}

const FACTOR = 10;
/** Runs of the usual size that are timed together, before and again after the large run. */
const SMALL_RUNS = 3;

declare const gc: (() => void) | undefined;

function liveBytes(): number {
  // A buffer that one collection finds is only freed by the next.
  for (let i = 0; i < 2; i += 1) present(gc, "node --expose-gc")();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

/** Keeps a run reachable while its memory is read. */
const running = new Set<unknown>();

/** The number of units of work, and the microseconds of CPU time for each. */
async function timed(work: Work): Promise<{ readonly units: number; readonly time: number }> {
  const start = process.cpuUsage();
  const units = await work();
  const { user, system } = process.cpuUsage(start);
  return { units, time: (user + system) / units };
}

/** Per unit of work: the CPU time, and the bytes that survive a collection. */
async function costOf(work: Work): Promise<Record<keyof Scaling, number>> {
  running.add(work);
  const before = liveBytes();
  const { units, time } = await timed(work);
  const memory = (liveBytes() - before) / units;
  running.delete(work);
  return { time, memory };
}

/** Forces no collection, which would discard optimised code and make a short run look expensive. */
async function usualTimes({ prepare, size }: Workload): Promise<readonly number[]> {
  const times: number[] = [];
  for (let i = 0; i < SMALL_RUNS; i += 1) times.push((await timed(await prepare(size))).time);
  return times;
}

async function measure(workload: Workload): Promise<Scaling> {
  const { prepare, size, of, unit } = workload;
  await usualTimes(workload); // Warms up the JIT compiler.
  const before = await usualTimes(workload);
  const large = await costOf(await prepare(FACTOR * size));
  const time = median([...before, ...(await usualTimes(workload))]);
  // Both sizes do the same amount of work, so the heap's noise weighs the same on each.
  const usual = { time, memory: (await costOf(await repeated(prepare, FACTOR)(size))).memory };
  const ratio = (cost: keyof Scaling, symbol: string): Measurement => ({
    value: large[cost] / usual[cost],
    note: `${usual[cost].toFixed(1)} ${symbol} per ${unit} with ${size} ${of}, ${large[cost].toFixed(1)} with ${FACTOR * size}`,
  });
  return { time: ratio("time", "µs"), memory: ratio("memory", "bytes") };
}

measure(WORKLOADS[process.argv[2] as WorkloadName]).then(
  (result) => process.stdout.write(JSON.stringify(result)),
  (error: unknown) => {
    // Node's own report would quote the failing line, which is the whole minified bundle.
    console.error(error);
    process.exitCode = 1;
  },
);
