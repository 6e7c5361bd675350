/** Benchmarks users' programs: `lockstep check`, with new threads for each search, and a run that is debugged. */
import { join } from "node:path";
import { loadChecker } from "../../bin/check.mjs";
import { SECOND } from "../../engine/base/units.ts";
import { type LabConfig, WARM_UP } from "../../engine/labs/config.ts";
import { diagnosisOf } from "../../engine/verify/search/diagnosis.ts";
import { reportCardOf } from "../../engine/verify/search/report-card.ts";
import { defaultLab } from "../../engine/verify/search/default-search.ts";
import { sample } from "../../e2e/fixtures/own-locks/samples.ts";
import { type Measurement, quantile, spread, stopwatch } from "./benchmark.ts";
import { type Benchmark, shared } from "./definition.ts";
import { runInNode } from "./engine.ts";
import { ownRun } from "./own-run.ts";

const SAMPLES = ["etcd-fenced.ts", "etcd-writes-fenced.ts", "redlock.ts"];

interface Times {
  readonly card: number;
  readonly mistake: number | undefined;
  readonly counterexample: number | undefined;
}

async function timesOf(program: string | LabConfig): Promise<Times> {
  const { check, assets } = await loadChecker();
  const elapsed = stopwatch();
  let counterexample: number | undefined;
  let mistake: number | undefined;
  const { problem } = await check(program, assets, (results) => {
    if (mistake === undefined && diagnosisOf(results).mistakes.length > 0) mistake = elapsed();
    if (counterexample === undefined && reportCardOf(results).some(({ verdict }) => verdict === "violated"))
      counterexample = elapsed();
  });
  if (problem !== undefined) throw new Error(problem.untested);
  return { card: elapsed(), mistake, counterexample };
}

const samples = shared(async () => {
  const times = new Map<string, Times>();
  for (const name of SAMPLES) times.set(name, await timesOf(sample(name)));
  return times;
});

function slowest(times: ReadonlyMap<string, Times>, of: keyof Times): Measurement {
  const each = [...times].flatMap(([name, { [of]: ms }]) => (ms === undefined ? [] : { name, ms }));
  return {
    value: Math.max(...each.map(({ ms }) => ms)),
    note: each.map(({ name, ms }) => `${name} ${Math.round(ms)}`).join(", "),
  };
}

async function againstBuiltIn(): Promise<Measurement> {
  const builtIn = await timesOf(defaultLab("redis-token-published"));
  const own = await timesOf(sample("redis-compare-del-work.js"));
  return { value: own.card / builtIn.card, note: `${Math.round(own.card)} ms against ${Math.round(builtIn.card)} ms` };
}

async function stepsBack(): Promise<Measurement> {
  const lab = sample("etcd-writes-fenced.ts").replace("await sleep(1000)", "await sleep(2500)");
  const run = await ownRun(lab);
  await run.advance(WARM_UP + 8 * SECOND);
  const times = Array.from({ length: 60 }, () => {
    const elapsed = stopwatch();
    run.stepBack("step:*");
    return elapsed();
  });
  return { value: quantile(times, 0.95), note: spread(times) };
}

/** This process still holds what earlier benchmarks allocated, so memory is measured in another. */
async function hourOfRenewals(): Promise<Measurement> {
  const program = join(import.meta.dirname, "own-memory-program.ts");
  return (await runInNode(program, [])) as Measurement;
}

export function checkBenchmarks(): readonly Benchmark[] {
  const common = { better: "lower", budget: null, requires: null } as const;
  const time = (name: string, of: keyof Times, target: number): Benchmark => ({
    ...common,
    name,
    unit: "ms",
    target,
    measure: async (trial) => slowest(await samples(trial), of),
  });
  const firstMistake = (system: string, target: number): Benchmark => ({
    ...common,
    name: `check-mistake-${system}`,
    unit: "ms",
    target,
    measure: async () => slowest(new Map([[system, await timesOf(sample(`${system}-buggy`))]]), "mistake"),
  });
  return [
    firstMistake("redis", 3_000),
    firstMistake("etcd", 5_000),
    time("check-card", "card", 60_000),
    time("check-counterexample", "counterexample", 5_000),
    { ...common, name: "check-against-built-in", unit: "×", target: 1.5, measure: againstBuiltIn },
    { ...common, name: "own-step-back", unit: "ms, p95", target: 100, measure: stepsBack },
    { ...common, name: "own-memory", unit: "MB", budget: 300, measure: hourOfRenewals },
  ];
}
