/** The workload of `core` and `puts`. The Go driver in `go-raft/` receives the same parameters. */
import { type Measurement, median, spread, stopwatch } from "./benchmark.ts";

export type PutWorkload = typeof PUT_WORKLOAD;

export const PUT_WORKLOAD = {
  members: 3,
  batch: 256,
  valueBytes: 64,
  /** etcd's --snapshot-count since 3.6. */
  snapshotEntries: 10_000,
  catchUpEntries: 5_000,
  /** Puts on each of two other clusters, which warm up the JIT compiler. */
  warmUpPuts: 30_000,
  /** Odd, so that the median is a sample. */
  samples: 9,
  samplePuts: 20_000,
};

/** The bare core is so fast that shorter samples would mostly fall between two garbage collections. */
export const CORE_WORKLOAD: PutWorkload = { ...PUT_WORKLOAD, warmUpPuts: 150_000, samplePuts: 100_000 };

export function measurePutRate(workload: PutWorkload, newCluster: () => { put(count: number): void }): Measurement {
  const { batch, warmUpPuts, samples, samplePuts } = workload;
  for (let i = 0; i < 2; i += 1) newCluster().put(warmUpPuts);
  const cluster = newCluster();
  const rates = Array.from({ length: samples }, () => {
    const spent = stopwatch();
    cluster.put(samplePuts);
    return (1_000 * samplePuts) / spent();
  });
  return { value: median(rates), note: `batches of ${batch}, ${samples * samplePuts} puts; ${spread(rates)}` };
}
