import { backingSystemOf } from "../labs/catalog.ts";
import { librariesIn } from "../systems/all/libraries.ts";
import type { RunSpec } from "../scenario/config.ts";
import type { Story } from "./story-data.ts";

/** The systems that a story's runs need, including those of its branches. */
export function systemsOfStory({ spec, reruns = {} }: Pick<Story, "spec" | "reruns">): string[] {
  return [...new Set([spec, ...Object.values(reruns).map((plot) => plot.spec)].flatMap(systemsOfRun))];
}

/** The runtime and the libraries of a user's program count as systems. */
function systemsOfRun({ config: { lab, system = "register" } }: RunSpec): string[] {
  if (lab === undefined) return [system];
  const runtime = lab.source ? ["core", ...librariesIn(lab.source.text).map((name) => `library-${name}`)] : [];
  return [backingSystemOf(lab.system), ...runtime.map((name) => `guest-${name}`)];
}
