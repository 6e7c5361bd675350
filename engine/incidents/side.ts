import { isEqual } from "../base/share.ts";
import type { Recorded } from "../bus/command.ts";
import { divergenceOf } from "../run/branches.ts";
import type { RunConfig } from "../run/config.ts";
import type { StagedIncident, StagedRun } from "./incident.ts";

/** The index of a run in `StagedIncident.runs`. */
export type Side = 0 | 1;

/** Which of the incident's runs this is. Null if its commands differ before the cost is known. */
export function sideOf(
  { runs }: StagedIncident,
  config: RunConfig,
  commands: readonly Recorded[] | undefined,
): Side | null {
  const isSame = (run: StagedRun): boolean =>
    isEqual(run.config, config) && (divergenceOf(run.commands, commands ?? run.commands)?.at ?? Infinity) >= run.until;
  return ([0, 1] as const).find((side) => isSame(runs[side])) ?? null;
}
