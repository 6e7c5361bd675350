/** Fuzzes the lock programs as they are bundled here, with the seeds of `sim --labs --seeds 1..200`. Prints JSON. */
import { argv } from "node:process";
import { lockScenario } from "../../engine/verify/fuzz/locks.ts";
import { run } from "../../engine/verify/run.ts";
import { shrink } from "../../engine/verify/shrink.ts";
import type { CasesResult } from "./runner.ts";

export interface LockTrialRequest {
  /** Seeds that run another lock's programs are skipped. */
  readonly lock?: string;
  readonly rule?: string;
}

const SEEDS = 200;
const FAULTS_MAX = 2;

function trial({ lock, rule }: LockTrialRequest): CasesResult["failed"] {
  for (let seed = 1; seed <= SEEDS; seed += 1) {
    const scenario = lockScenario(seed);
    if (lock !== undefined && scenario.spec.config.lab?.system !== lock) continue;
    const violated = run(scenario).failures.flatMap(({ violation }) => violation?.rule ?? []);
    const name = violated.find((one) => one === (rule ?? one));
    if (name === undefined) continue;
    const { length } = shrink(scenario, name).faults;
    const failure = `seed ${seed}, shrunk from ${scenario.faults.length} faults to ${length}`;
    return [{ name: length <= FAULTS_MAX ? name : `${name} with ${length} faults`, failure }];
  }
  return [];
}

process.stdout.write(`${JSON.stringify({ failed: trial(JSON.parse(argv[2] ?? "{}") as LockTrialRequest) })}\n`);
