/** What a chart needs to know about the systems. It is a parameter, so that the Raft-only worker can make charts. */
import type { RunConfig } from "../scenario/config.ts";
import { REGISTER_ONLY, type SystemRegistry } from "../scenario/registry.ts";
import type { ClusterSystem } from "../systems/contract/system.ts";

export type ChartTraits = Pick<ClusterSystem, "nameIn">;

export interface ChartSystems {
  readonly registry: SystemRegistry;
  readonly traitsOf: (config: RunConfig) => ChartTraits;
}

export const REGISTER_CHARTS: ChartSystems = { registry: REGISTER_ONLY, traitsOf: () => ({}) };
