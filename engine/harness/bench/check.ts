/** Benchmarks `lockstep check` on the sample programs, with new threads for each search, as a user gets it. */
import { findArtifacts } from "../../../bin/artifacts.mjs";
import { check } from "../../../scripts/lock-check/search.ts";
import type { LabConfig } from "../../labs/config.ts";
import { reportCardOf } from "../../verify/search/report-card.ts";
import { defaultLab } from "../../verify/search/testing.ts";
import { sample } from "../own-locks/samples.ts";
import { type Measurement, stopwatch } from "./benchmark.ts";
import { type Benchmark, shared } from "./definition.ts";

const SAMPLES = ["etcd-fenced.ts", "etcd-writes-fenced.ts", "redlock.ts"];

interface Times {
  readonly card: number;
  readonly counterexample: number | undefined;
}

async function timesOf(program: string | LabConfig): Promise<Times> {
  const assets = await (await findArtifacts()).checker();
  const elapsed = stopwatch();
  let counterexample: number | undefined;
  const { problem } = await check(program, assets, (results) => {
    if (counterexample === undefined && reportCardOf(results).some(({ verdict }) => verdict === "violated"))
      counterexample = elapsed();
  });
  if (problem !== undefined) throw new Error(problem.untested);
  return { card: elapsed(), counterexample };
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

export function checkBenchmarks(): readonly Benchmark[] {
  const common = { better: "lower", budget: null, requires: null } as const;
  const time = (name: string, of: keyof Times, target: number): Benchmark => ({
    ...common,
    name,
    unit: "ms",
    target,
    measure: async (trial) => slowest(await samples(trial), of),
  });
  return [
    time("check-card", "card", 60_000),
    time("check-counterexample", "counterexample", 5_000),
    { ...common, name: "check-against-built-in", unit: "×", target: 1.5, measure: againstBuiltIn },
  ];
}
