/** Prints the memory in use after a simulated hour of a user's program, as JSON. */
import { HOUR } from "../../engine/base/units.ts";
import { sample } from "../../e2e/fixtures/own-locks/samples.ts";
import type { Measurement } from "./benchmark.ts";
import { ownRun } from "./own-run.ts";

/** The three clients go on renewing a lease each, so their memories never stop changing. */
const RENEWING = sample("etcd-queue.ts").replace("const etcd = new Etcd3();", "$& await etcd.lease(5).grant();");

const run = await ownRun(RENEWING);
await run.advance(HOUR);
const { heapUsed, arrayBuffers } = process.memoryUsage();
const measurement: Measurement = {
  value: (heapUsed + arrayBuffers) / 1e6,
  note: `the heap and buffers, after ${run.head.n} events`,
};
process.stdout.write(JSON.stringify(measurement));
