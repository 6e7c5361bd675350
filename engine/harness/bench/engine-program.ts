/**
 * The entry point that `engine.ts` bundles. It runs one benchmark or makes one recording.
 *
 * In a worker, it receives the name in a message and posts the result. In Node, it takes the name from the command line
 * and prints JSON. It imports no Node modules, so that it is bundled like the product.
 */
import type { Measurement } from "./benchmark.ts";
import { measureCore } from "./core.ts";
import { measureEtcdPuts, measurePutCost, measurePutMemory, measurePuts } from "./puts.ts";
import { measureLabCases } from "./lab-stories.ts";
import { makeRecording } from "./recordings.ts";
import { measureRedis } from "./redis.ts";
import { measureSeek } from "./seek.ts";
import { measureSimulation } from "./simulation.ts";
import {
  measureProposalCoding,
  measureStoreCheckpoint,
  measureStoreMemory,
  measureStorePuts,
  measureStoreRange,
  measureStoreReads,
  measureStoreWatchers,
} from "./store.ts";

const BENCHMARKS: Readonly<Record<string, () => Measurement | Promise<Measurement>>> = {
  "engine-idle": () => measureSimulation({ timing: "etcd", writesPerS: 0, entries: 0, recorded: false }),
  "engine-writes": () => measureSimulation({ timing: "etcd", writesPerS: 10, entries: 0, recorded: false }),
  "engine-idle-10k-entries": () =>
    measureSimulation({ timing: "etcd", writesPerS: 0, entries: 10_000, recorded: false }),
  "engine-writes-10k-entries": () =>
    measureSimulation({ timing: "etcd", writesPerS: 10, entries: 10_000, recorded: false }),
  "recorded-idle": () => measureSimulation({ timing: "etcd", writesPerS: 0, entries: 0, recorded: true }),
  "recorded-writes": () => measureSimulation({ timing: "etcd", writesPerS: 10, entries: 0, recorded: true }),
  "recorded-idle-10k-entries": () =>
    measureSimulation({ timing: "etcd", writesPerS: 0, entries: 10_000, recorded: true }),
  "recorded-writes-10k-entries": () =>
    measureSimulation({ timing: "etcd", writesPerS: 10, entries: 10_000, recorded: true }),
  "recorded-idle-paper-timing": () => measureSimulation({ timing: "paper", writesPerS: 0, entries: 0, recorded: true }),
  core: measureCore,
  puts: measurePuts,
  "etcd-puts": measureEtcdPuts,
  "puts-at-1m-entries": measurePutCost,
  "put-wal-bytes": async () => (await measurePutMemory()).wal,
  "put-allocated": async () => (await measurePutMemory()).allocated,
  "put-allocations": async () => (await measurePutMemory()).allocations,
  "put-retained": async () => (await measurePutMemory()).retained,
  "store-puts": measureStorePuts,
  "store-reads": measureStoreReads,
  "store-range": measureStoreRange,
  "store-watchers": measureStoreWatchers,
  "store-checkpoint": measureStoreCheckpoint,
  "store-memory": measureStoreMemory,
  "proposal-coding": measureProposalCoding,
  redis: measureRedis,
  seek: measureSeek,
  "lab-stories": () => measureLabCases("median"),
  "lab-stories-worst": () => measureLabCases("worst"),
  "lab-stories-first": () => measureLabCases("first"),
};

async function main([name, argument]: readonly string[]): Promise<unknown> {
  if (name === "recording") return await makeRecording(argument ?? "");
  const benchmark = name === undefined ? undefined : BENCHMARKS[name];
  if (benchmark === undefined) throw new Error(`Unknown benchmark: ${name}`);
  return await benchmark();
}

if (typeof process === "undefined") {
  // An unhandled rejection stays inside the worker, whereas a reported error reaches the worker's parent.
  addEventListener(
    "message",
    ({ data }: MessageEvent<readonly string[]>) => void main(data).then(postMessage, reportError),
  );
} else {
  void main(process.argv.slice(2)).then((result) => process.stdout.write(JSON.stringify(result)));
}
