import type { RunSpec } from "../../../engine/index.ts";
import type { Labels } from "../../shared/link/labels.ts";
import type { SharedView } from "../../shared/link/link-body.ts";
import type { StackFocus } from "../../shared/link/stack-focus.ts";
import { patchRunState, readRunState, type RunState } from "../store/run-state.ts";
import { showsLayers, showsStack } from "../store/selectors.ts";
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

export function focusOn({ runId }: LivePlayback, change: StackFocus): void {
  patchRunState(runId, { focus: { ...readRunState(runId).focus, ...change } });
}

/** Goes back to where nobody is queued, and lets the user choose who moves. */
export async function startStepping(player: LivePlayback): Promise<void> {
  player.pause();
  await player.debug({ do: "restart" });
  focusOn(player, { isStepping: true });
}

/** Opens a run that starts from given logs. It stays paused, so that the user can choose who times out first. */
export async function startFromLogs(player: LivePlayback, spec: RunSpec, labels: Labels | undefined): Promise<boolean> {
  player.pause();
  const hasOpened = await player.restart(spec);
  if (hasOpened) patchRunState(player.runId, { labels });
  return hasOpened;
}

/** What a link says about the picture. */
export function sharedStackOf(state: RunState): Pick<SharedView, "stack" | "focus" | "labels"> {
  if (!showsLayers(state)) return {};
  const { focus, labels, spec } = state;
  // The keys of real clients may be masked in the link, so it must not name one.
  const isPrivate = spec.config.etcd?.outside !== undefined && focus?.followed?.kind === "key";
  // Raft alone has only one view, so its links need not name it.
  return {
    ...(showsStack(state) && { stack: true }),
    ...(labels && { labels }),
    ...(focus && { focus: isPrivate ? { member: focus.member } : focus }),
  };
}
