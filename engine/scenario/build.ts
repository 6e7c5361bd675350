/** The plainest world, Raft with the register on it: for the first page, for campaigns and for benchmarks. */
import type { Build } from "../sim/process.ts";
import { buildFrom } from "../sim/program.ts";
import type { WorldConfig } from "../sim/world.ts";
import { worldOf } from "../systems/contract/cluster.ts";
import { REGISTER } from "../systems/register/system.ts";
import type { RunSpec } from "./config.ts";

export function worldConfig({ seed, config }: RunSpec): WorldConfig {
  return worldOf(seed, config, REGISTER.cluster(config));
}

export const build: Build = buildFrom(REGISTER.programs);
