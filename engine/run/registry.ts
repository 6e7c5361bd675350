/**
 * The registry tells a run how to configure a system, build its processes and reduce its trace.
 *
 * The first page shows only Raft with a register and must not bundle the other systems, so it uses `REGISTER_ONLY`.
 * `systems.ts` has the full registry.
 */
import type { MachineCheck } from "../invariants/checks.ts";
import type { ProcessFactory } from "../bus/process.ts";
import type { Simulator, SimulatorConfig } from "../bus/simulator.ts";
import type { PartStates } from "../systems/contract/fold.ts";
import { REGISTER } from "../systems/register/system.ts";
import type { DiskView } from "../trace/disk-view.ts";
import { build, simulatorConfig } from "./build.ts";
import type { Debug } from "./debug-request.ts";
import type { RunConfig, RunSpec } from "./config.ts";
import { type Parts, partsOf } from "./fold/parts.ts";
import type { LabSteps } from "./lab-steps.ts";

export interface SystemRegistry {
  readonly build: ProcessFactory;
  readonly sim: (spec: RunSpec) => SimulatorConfig;
  /** @param states saved reducer states to resume from, or null at the start of a run */
  readonly parts: (config: RunConfig, states: PartStates | null, engine?: number) => Parts;
  readonly machineCheck: MachineCheck | null;
  /** Parses the members' disks for display; null if this registry does not support that. */
  readonly disks: ((sim: Simulator) => readonly DiskView[]) | null;
  /** Creates the step counter for a lock lab. Returns null for other runs. */
  readonly labSteps: (parts: Parts) => LabSteps | null;
  /** Carries out a request of the lock debugger. Absent if this registry has no lock labs. */
  readonly debug?: Debug;
}

export const REGISTER_ONLY: SystemRegistry = {
  build,
  sim: simulatorConfig,
  parts: (config) => partsOf(REGISTER, config, {}),
  machineCheck: null,
  disks: null,
  labSteps: () => null,
};
