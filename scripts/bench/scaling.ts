/** Checks that cost grows no faster than the work: time and memory per unit of work, at the usual size and ten times that. */
import { type Benchmark, shared } from "./definition.ts";
import { runInNode } from "./engine.ts";
import type { Scaling } from "./scaling-program.ts";
import type { WorkloadName } from "./scaling-workloads.ts";

const WORKLOADS: readonly WorkloadName[] = [
  "events",
  "keys",
  "page-keys",
  "clients",
  "page-clients",
  "lock-clients",
  "watchers",
  "page-watchers",
];

/** Linear growth gives 1 and quadratic growth 10. The margin allows for logarithmic indexes and for cache misses. */
const BUDGET = 1.5;

export function scalingBenchmarks(): readonly Benchmark[] {
  return WORKLOADS.flatMap((workload) => {
    const experiment = shared(
      async ({ build }) => (await runInNode(await build.program("scaling-program"), [workload])) as Scaling,
    );
    return (["time", "memory"] as const).map(
      (cost): Benchmark => ({
        name: `scale-${workload}-${cost}`,
        unit: "times the unit cost",
        better: "lower",
        budget: BUDGET,
        // Names are composed here, so the sources are searched for one that only this list has.
        requires: "page-watchers",
        measure: async (trial) => (await experiment(trial))[cost],
      }),
    );
  });
}
