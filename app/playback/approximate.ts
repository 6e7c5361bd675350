import { replaysExactly } from "../../engine/index.ts";
import type { SharedRun } from "../shared/link/link.ts";
import type { Compute } from "./playback.ts";

/** Whether a stored run's commands must be applied by their times, so that it may end differently. */
export async function needsApproximateReplay(run: SharedRun, compute: Compute): Promise<boolean> {
  const { version, spec, commands, n, at, futures } = run;
  if (!replaysExactly(version)) return true;
  if (spec.config.lab?.source === undefined) return false;
  return await compute((engine) => engine.divergesOnThisRuntime({ spec, commands, n, at, futures }));
}
