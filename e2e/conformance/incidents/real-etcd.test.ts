/** Repeats the incidents that need no patch on a real etcd, and compares each with ten seeds of Lockstep. */
import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { NEWEST } from "../../../engine/systems/etcd/core/releases.ts";
import { findEtcd } from "../etcd/installed.ts";
import { removeSync } from "../remove.ts";
import { misfitsOf, rangesOf, rangesText } from "./figures.ts";
import { OPERATIONS } from "./operations.ts";
import { buildWriter, realFigures } from "./real.ts";
import { simulatedRanges } from "./simulated.ts";

/** A real election's timers are random, and a busy machine adds gaps of its own. */
const RUNS_MAX = 3;

const installed = process.platform === "win32" ? null : findEtcd(NEWEST);
const folder = mkdtempSync(join(tmpdir(), "lockstep-writer-"));
afterAll(() => removeSync(folder));

it.skipIf(installed === null).each(Object.entries(OPERATIONS))(
  "%s costs a real etcd what it costs Lockstep",
  { timeout: 600_000 },
  async (name, operation) => {
    const [writer, ours] = [buildWriter(folder), await simulatedRanges(name)];
    const runs = [await realFigures(installed!.etcd, writer, operation)];
    while (runs.length < RUNS_MAX && misfitsOf(runs.at(-1)!, ours).length > 0)
      runs.push(await realFigures(installed!.etcd, writer, operation));
    const report = `${name}: etcd ${rangesText(rangesOf(runs))} in ${runs.length} runs, Lockstep ${rangesText(ours)}`;
    process.stdout.write(`${report}\n`);
    expect(misfitsOf(runs.at(-1)!, ours), report).toEqual([]);
  },
);
