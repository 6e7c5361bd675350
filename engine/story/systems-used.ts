import { backingSystemOf } from "../labs/catalog.ts";
import { librariesIn } from "../systems/all/libraries.ts";
import type { RunSpec } from "../run/config.ts";
import type { Story } from "./story.ts";

/** The systems that a story's runs need, including those of its branches. */
export function systemsOfStory({ spec, reruns = {} }: Pick<Story, "spec" | "reruns">): string[] {
  return [...new Set([spec, ...Object.values(reruns).map((plot) => plot.spec)].flatMap(systemsOfRun))];
}

export function systemOfRun({ config: { lab, system = "register" } }: RunSpec): string {
  return lab === undefined ? system : backingSystemOf(lab.system);
}

/** The runtime and the libraries of a user's program count as systems. */
function systemsOfRun(spec: RunSpec): string[] {
  const source = spec.config.lab?.source;
  const runtime = source ? ["core", ...librariesIn(source.text).map((name) => `library-${name}`)] : [];
  return [systemOfRun(spec), ...runtime.map((name) => `guest-${name}`)];
}
