/** Values derived from a cluster's configuration that are the same for every system. */
import type { Micros } from "../../base/units.ts";
import type { NodeId } from "../../raft/types.ts";
import type { ReplicaConfig } from "../../replica/replica.ts";
import { MEMBERS_MAX, type ProcessId, processIds, type RaftSettings } from "../../bus/command.ts";
import type { ProcessSpec } from "../../bus/process.ts";
import type { SimulatorConfig } from "../../bus/simulator.ts";
import { type ClusterConfig, timingOf } from "./config.ts";
import { sitesOf } from "./topology.ts";

/** etcd's defaults (10,000, with 5,000 kept) suit a server. A lower value lets the user see compaction sooner. */
const SNAPSHOT_ENTRIES = 1_000;

/** All possible members. Those that a run does not start with can be spawned later. */
export const MEMBER_IDS: readonly ProcessId[] = processIds("n", MEMBERS_MAX);

export function memberIds(config: ClusterConfig): readonly ProcessId[] {
  return MEMBER_IDS.slice(0, config.members);
}

export function clientIds(config: ClusterConfig): ProcessId[] {
  return processIds("c", config.clients);
}

/** A client's request timeout: enough for two elections, like etcd's 7 s with its default timing. */
export function clientTimeout(config: ClusterConfig): Micros {
  const { tick, electionTicks, electionSpreadTicks } = timingOf(config);
  return 4 * (electionTicks + electionSpreadTicks) * tick;
}

export function startSettings({ preVote, checkQuorum }: ClusterConfig): RaftSettings {
  return { preVote, checkQuorum, readOnly: "safe", broken: [] };
}

export function replicaConfig(config: ClusterConfig): ReplicaConfig {
  const { snapshotEntries = SNAPSHOT_ENTRIES, timerRule } = config;
  return {
    voters: memberIds(config).map((id) => id as string as NodeId),
    ...timingOf(config),
    ...(timerRule && { timerRule }),
    snapshotEntries,
    catchUpEntries: Math.floor(snapshotEntries / 2),
  };
}

export function simulatorConfigOf(
  seed: number,
  config: ClusterConfig,
  processes: readonly ProcessSpec[],
): SimulatorConfig {
  const { network, disk, topology, clients } = config;
  const sites = topology && { sites: sitesOf(topology, clients) };
  return { seed, processes, settings: startSettings(config), network, disk, ...sites };
}
