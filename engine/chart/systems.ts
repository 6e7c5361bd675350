/** What a chart needs to know about the systems. It is a parameter, so that the Raft-only worker can make charts. */
import type { RunConfig } from "../scenario/config.ts";
import { REGISTER_ONLY, type SystemRegistry } from "../scenario/registry.ts";
import type { ClusterSystem, LockSystem } from "../systems/contract/system.ts";

export interface ChartTraits extends Pick<ClusterSystem, "nameIn" | "leaseIn"> {
  readonly roleIn?: LockSystem["roleIn"];
  /** Whether the run knows the actual holder of its lock. */
  readonly hasOracle?: boolean;
}

export interface ChartSystems {
  readonly registry: SystemRegistry;
  readonly traitsOf: (config: RunConfig) => ChartTraits;
}

export const REGISTER_CHARTS: ChartSystems = { registry: REGISTER_ONLY, traitsOf: () => ({}) };
