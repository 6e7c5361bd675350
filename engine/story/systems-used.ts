import { backingSystemOf } from "../labs/catalog.ts";
import type { RunSpec } from "../scenario/config.ts";
import type { Story } from "./story-data.ts";

/** The systems that a story's runs need, including those of its branches. */
export function systemsOfStory({ spec, reruns = {} }: Pick<Story, "spec" | "reruns">): string[] {
  return [...new Set([spec, ...Object.values(reruns).map((plot) => plot.spec)].map(systemOfRun))];
}

function systemOfRun({ config: { lab, system = "register" } }: RunSpec): string {
  return lab === undefined ? system : backingSystemOf(lab.system);
}
