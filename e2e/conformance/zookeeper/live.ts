/**
 * `conformance zookeeper --live COUNT [FIRST]`: records random programs on a real ZooKeeper, and replays each trace on
 * the simulated ensembles.
 */
import { compareSeeds, recordAgain } from "../real-runs.ts";
import { textOf } from "../trace-lines.ts";
import { ZkGenerator } from "./generator.ts";
import { REAL_ZOOKEEPER } from "./installed.ts";
import { recordTrace } from "./recorder.ts";
import { runTrace } from "./suite.ts";

const TICK_MS = 1_000;
const SHOWN_LINES = 6;

/** @returns the exit code */
export function live(args: readonly string[]): Promise<number> {
  return compareSeeds(REAL_ZOOKEEPER, args, async (server, seed) => {
    const head = { op: "case", server: `zookeeper ${server.release}`, tickTime: TICK_MS };
    const trace = await recordTrace(server, [head, ...new ZkGenerator(seed).program()]);
    return runTrace(textOf(trace))?.split("\n").slice(0, SHOWN_LINES).join("\n") ?? null;
  });
}

/** `conformance zookeeper --record [NAME…]`. */
export function record(args: readonly string[]): Promise<number> {
  return recordAgain(REAL_ZOOKEEPER, args, recordTrace);
}
