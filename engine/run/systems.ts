/**
 * The registry of all systems. Used by Node, by tests, and by the larger worker bundle that the page loads when a run
 * needs more than the register.
 */
import { pictureOfLock } from "../labs/catalog.ts";
import { clientIds, clusterOf, type LabConfig } from "../labs/config.ts";
import { assertLab } from "../labs/validation.ts";
import { callIn, describeLab } from "../labs/describe.ts";
import { LabFold } from "../labs/fold/fold.ts";
import { closeUpOf, systemOf } from "../labs/systems.ts";
import { LAB_REGISTRY, LAB_PROGRAMS } from "../labs/processes.ts";
import { buildFrom } from "../bus/program.ts";
import type { SimulatorConfig } from "../bus/simulator.ts";
import { MACHINE_CHECK } from "../systems/all/machine-check.ts";
import { CLUSTER_SYSTEMS } from "../systems/all/running.ts";
import { simulatorConfigOf } from "../systems/contract/cluster.ts";
import type { PartStates } from "../systems/contract/fold.ts";
import { includedSystem } from "../systems/contract/included.ts";
import { withEngine } from "./build.ts";
import type { RunConfig, RunSpec } from "./config.ts";
import { showDisks } from "./disks.ts";
import { type Parts, partsOf } from "./fold/parts.ts";
import type { SystemRegistry } from "./registry.ts";
import { debug } from "./client-stepping.ts";
import { LabSteps } from "./lab-steps.ts";

const build = buildFrom([...Object.values(CLUSTER_SYSTEMS).flatMap(({ programs }) => programs), ...LAB_PROGRAMS]);

export const ALL_SYSTEMS: SystemRegistry = {
  build,
  sim,
  parts,
  machineCheck: MACHINE_CHECK,
  disks: showDisks,
  labSteps,
  debug,
};

function labSteps({ folds: { lab } }: Parts): LabSteps | null {
  return lab instanceof LabFold ? new LabSteps(lab) : null;
}

function sim({ seed, config, engine }: RunSpec): SimulatorConfig {
  const { lab, system = "register" } = config;
  if (lab !== undefined) assertLab(lab);
  const current =
    lab === undefined
      ? simulatorConfigOf(seed, config, includedSystem(CLUSTER_SYSTEMS, system).cluster(config))
      : LAB_REGISTRY.sim(lab, seed);
  return withEngine(current, engine);
}

function parts(config: RunConfig, saved: PartStates | null, engine?: number): Parts {
  const { lab, system = "register" } = config;
  return lab === undefined
    ? partsOf(includedSystem(CLUSTER_SYSTEMS, system), config, saved ?? {})
    : labParts(lab, saved ?? {}, engine);
}

function labParts(lab: LabConfig, saved: PartStates, engine?: number): Parts {
  const system = systemOf(lab);
  const ofLab = new LabFold(lab, saved.lab, undefined, engine);
  const ofServers = pictureOfLock(lab.system) && system.folds?.(clusterOf(lab), saved, ofLab.fallsBack);
  return {
    describe: describeLab(system.describe),
    callIn: (data) => callIn(system, data),
    trackWrites: system.trackWrites,
    logsAside: system.logsAside,
    clients: clientIds(lab),
    closeUp: () => closeUpOf(lab),
    folds: { ...ofServers, lab: ofLab },
  };
}
