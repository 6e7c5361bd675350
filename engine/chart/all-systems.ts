/** Charts for the runs of every system. */
import { ALL_SYSTEMS } from "../scenario/systems.ts";
import { CLUSTER_SYSTEMS } from "../systems/all/running.ts";
import type { ChartSystems } from "./systems.ts";

export const ALL_CHARTS: ChartSystems = {
  registry: ALL_SYSTEMS,
  // A lab supplies its own client names.
  traitsOf: ({ lab, system = "register" }) => (lab === undefined ? CLUSTER_SYSTEMS[system] : {}),
};
