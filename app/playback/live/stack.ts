import { patchRunState, readRunState } from "../store/run-state.ts";
import { showsLayers } from "../store/selectors.ts";
import type { LivePlayback } from "./controls.ts";

/**
 * Switches the whole-stack view on or off, and keeps the run and its time. At normal speed an election passes within a
 * frame, so this view has Auto speed in its place. Any other speed was the user's choice, and stays.
 */
export function showStack(player: LivePlayback, isStack: boolean): void {
  const before = readRunState(player.runId);
  patchRunState(player.runId, { isStack });
  if (player.info().externalClients === "connected") return;
  if (before.speed === 1 && showsLayers(readRunState(player.runId))) player.setSpeed("auto");
  if (before.speed === "auto" && showsLayers(before) && !isStack) player.setSpeed(1);
}
