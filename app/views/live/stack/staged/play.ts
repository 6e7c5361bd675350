/** Records a staged moment behind a frozen picture, and then plays it. */
import type { Micros } from "../../../../../engine/index.ts";
import type { LivePlayback } from "../../../../playback/live/controls.ts";
import { focusOn } from "../../../../playback/live/stack.ts";
import { patchRunState, readRunState, runsStore } from "../../../../playback/store/run-state.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import type { MovableRun } from "./movable-run.ts";

/**
 * @param stage records the faults, and returns to the moment from which they play. It returns null if it cannot.
 * @returns null if the run was left as it was
 */
export async function playStaged<Staged>(
  player: LivePlayback,
  stage: (run: MovableRun) => Promise<Staged | null>,
): Promise<Staged | null> {
  const before = readRunState(player.runId);
  player.pause();
  patchRunState(player.runId, { frozen: before.view });
  const staged = await stage({
    view: () => readRunState(player.runId).view,
    seek: (at) => player.seek(at),
    runTo: (at) => player.runTo(at),
    // Some commands resume a run that has stopped by itself.
    dispatch: (command) => player.dispatch(command).finally(() => player.pause()),
    release: () => player.debug({ do: "release" }),
  }).finally(() => patchRunState(player.runId, { frozen: undefined }));
  if (staged === null) {
    await player.seek(before.view.at);
    if (before.playing) player.play();
    return null;
  }
  focusOn(player, { followed: undefined, member: undefined });
  player.setSpeed("auto");
  player.play();
  return staged;
}

/**
 * An outcome passes too soon to be read, so playback stops there, unless the user has changed the run.
 *
 * @param outcomeIn its time, once the view has reached it
 */
export function pauseAtOutcome(
  player: LivePlayback,
  outcomeIn: (view: Mirror) => Micros | undefined,
  until: Micros,
): void {
  const staged = readRunState(player.runId);
  const unsubscribe = runsStore.subscribe(() => {
    const { spec, revision, view, playing } = readRunState(player.runId);
    const at = outcomeIn(view);
    const isSameRun = spec === staged.spec && revision === staged.revision;
    if (!isSameRun || at !== undefined || view.at > until) unsubscribe();
    if (!isSameRun || at === undefined || !playing) return;
    player.pause();
    void player.runTo(at);
  });
}
