/** Builds the simplest simulation, a register replicated by Raft. Used by the first page, fuzzing and benchmarks. */
import type { ProcessFactory } from "../bus/process.ts";
import { buildFrom } from "../bus/program.ts";
import type { SimulatorConfig } from "../bus/simulator.ts";
import { simulatorConfigOf } from "../systems/contract/cluster.ts";
import { REGISTER } from "../systems/register/system.ts";
import type { RunSpec } from "./config.ts";

export function simulatorConfig({ seed, config, engine }: RunSpec): SimulatorConfig {
  return withEngine(simulatorConfigOf(seed, config, REGISTER.cluster(config)), engine);
}

/** Passes an older run's engine number to every process. */
export function withEngine(sim: SimulatorConfig, engine: number | undefined): SimulatorConfig {
  return engine === undefined ? sim : { ...sim, processes: sim.processes.map((spec) => ({ ...spec, engine })) };
}

export const build: ProcessFactory = buildFrom(REGISTER.programs);
