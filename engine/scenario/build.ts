/** Builds the simplest simulation, a register replicated by Raft. Used by the first page, fuzzing and benchmarks. */
import type { ProcessFactory } from "../sim/process.ts";
import { buildFrom } from "../sim/program.ts";
import type { WorldConfig } from "../sim/world.ts";
import { worldOf } from "../systems/contract/cluster.ts";
import { REGISTER } from "../systems/register/system.ts";
import type { RunSpec } from "./config.ts";

export function worldConfig({ seed, config, engine }: RunSpec): WorldConfig {
  return withEngine(worldOf(seed, config, REGISTER.cluster(config)), engine);
}

/** Passes an older run's engine number to every process. */
export function withEngine(world: WorldConfig, engine: number | undefined): WorldConfig {
  return engine === undefined ? world : { ...world, processes: world.processes.map((spec) => ({ ...spec, engine })) };
}

export const build: ProcessFactory = buildFrom(REGISTER.programs);
