/**
 * What a run needs to know of the system that its members run: how its world is made up, how a process is built from its
 * spec, and what is folded for the page besides members, logs and messages.
 *
 * The first page shows Raft with a register on it, and must not carry the programs of all other systems: it is given
 * `REGISTER_KIT`; `systems.ts` has the kit that knows all of them.
 */
import type { Build } from "../sim/process.ts";
import type { World, WorldConfig } from "../sim/world.ts";
import type { PartStates } from "../systems/contract/fold.ts";
import { REGISTER } from "../systems/register/system.ts";
import type { DiskView } from "../trace/disk-view.ts";
import { build, worldConfig } from "./build.ts";
import type { RunConfig, RunSpec } from "./config.ts";
import { type Parts, partsOf } from "./fold/parts.ts";
import type { MachineCheck } from "../check/checks.ts";
import type { LabSteps } from "./lab-steps.ts";

export interface SystemRegistry {
  readonly build: Build;
  readonly world: (spec: RunSpec) => WorldConfig;
  /** @param states where other folds of the same config left off; null at the start of a run */
  readonly parts: (config: RunConfig, states: PartStates | null, engine?: number) => Parts;
  readonly machineCheck: MachineCheck | null;
  /** What lies on the members' disks; null where nobody looks. */
  readonly disks: ((world: World) => readonly DiskView[]) | null;
  /** Counts what one can step to in a lock lab; null where there is none. */
  readonly labSteps: (config: RunConfig) => LabSteps | null;
}

export const REGISTER_ONLY: SystemRegistry = {
  build,
  world: worldConfig,
  parts: (config) => partsOf(REGISTER, config, {}),
  machineCheck: null,
  disks: null,
  labSteps: () => null,
};
