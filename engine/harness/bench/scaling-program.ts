/** The entry point that `scaling.ts` bundles. It measures the workload that its argument names, and prints JSON. */
import { present } from "../../base/assert.ts";
import { type Measurement, median } from "./benchmark.ts";
import { type Workload, type WorkloadName, WORKLOADS } from "./scaling-workloads.ts";

export interface Scaling {
  readonly time: Measurement;
  readonly memory: Measurement;
}

/** Per unit of work: microseconds of CPU time, and bytes that survive a collection. */
type Cost = Readonly<Record<keyof Scaling, number>>;

const FACTOR = 10;
const WARM_UPS = 3;
/** Runs of the usual size, before and again after the large one. */
const SMALL_RUNS = 2;

declare const gc: (() => void) | undefined;

function liveBytes(): number {
  // A buffer that one collection finds is only freed by the next.
  for (let i = 0; i < 2; i += 1) present(gc, "node --expose-gc")();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

/** Keeps the run reachable while its memory is read. */
const running = new Set<unknown>();

async function costAt({ prepare }: Workload, size: number): Promise<Cost> {
  const work = await prepare(size);
  running.add(work);
  const [before, start] = [liveBytes(), process.cpuUsage()];
  const units = await work();
  const { user, system } = process.cpuUsage(start);
  const memory = (liveBytes() - before) / units;
  running.delete(work);
  return { time: (user + system) / units, memory };
}

async function costsAt(workload: Workload, size: number, runs: number): Promise<readonly Cost[]> {
  const costs: Cost[] = [];
  for (let i = 0; i < runs; i += 1) costs.push(await costAt(workload, size));
  return costs;
}

async function measure(workload: Workload): Promise<Scaling> {
  const { size, of, unit } = workload;
  await costsAt(workload, size, WARM_UPS);
  const before = await costsAt(workload, size, SMALL_RUNS);
  const large = await costAt(workload, FACTOR * size);
  const small = [...before, ...(await costsAt(workload, size, SMALL_RUNS))];
  const ratio = (cost: keyof Cost, symbol: string): Measurement => {
    const usual = median(small.map((one) => one[cost]));
    return {
      value: large[cost] / usual,
      note: `${usual.toFixed(1)} ${symbol} per ${unit} with ${size} ${of}, ${large[cost].toFixed(1)} with ${FACTOR * size}`,
    };
  };
  return { time: ratio("time", "µs"), memory: ratio("memory", "bytes") };
}

void measure(WORKLOADS[process.argv[2] as WorkloadName]).then((result) => process.stdout.write(JSON.stringify(result)));
