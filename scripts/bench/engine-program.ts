/**
 * The entry point that `engine.ts` bundles. It runs one benchmark or makes one recording.
 *
 * In a worker, it receives the name in a message and posts the result. In Node, it takes the name from the command line
 * and prints JSON. It imports no Node modules, so that it is bundled like the product.
 */
import type { Measurement } from "./benchmark.ts";
import { measureCore } from "./core.ts";
import { measureEtcdPuts, measurePuts } from "./puts.ts";
import { measureSlowestCase } from "./lab-stories.ts";
import { makeRecording } from "./recordings.ts";
import { measureSeek } from "./seek.ts";
import { measureBareWrites, measureRecordedWrites } from "./simulation.ts";

const BENCHMARKS: Readonly<Record<string, () => Measurement | Promise<Measurement>>> = {
  "engine-writes": measureBareWrites,
  "recorded-writes": measureRecordedWrites,
  core: measureCore,
  puts: measurePuts,
  "etcd-puts": measureEtcdPuts,
  seek: measureSeek,
  "lab-stories-worst": measureSlowestCase,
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
