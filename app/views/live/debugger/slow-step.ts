import type { DebugResult } from "../../../../engine/index.ts";
import type { LivePlayback } from "../../../playback/live/controls.ts";
import { readRunState } from "../../../playback/store/run-state.ts";

/**
 * Shows a step that the engine has recorded and rewound. The user's next action finishes it at once.
 * @returns false if the user interrupted it: by Play, by moving the playhead or by a fault
 */
export async function showSlowly(
  player: LivePlayback,
  { to }: DebugResult,
  isHurried: () => boolean,
): Promise<boolean> {
  if (to === undefined) return true;
  const { revision } = readRunState(player.runId);
  if (!isHurried() && (await player.showStep(to))) return true;
  // A fault may be on its way to the engine.
  await player.settle();
  const now = readRunState(player.runId);
  if (!isHurried() || now.playing || now.revision !== revision) return false;
  await player.debug({ do: "return", to });
  return true;
}
