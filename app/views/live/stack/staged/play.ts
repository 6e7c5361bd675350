/** Records a staged moment behind a frozen picture, and then plays it. */
import type { LivePlayback } from "../../../../playback/live/controls.ts";
import { focusOn } from "../../../../playback/live/stack.ts";
import { patchRunState, readRunState } from "../../../../playback/store/run-state.ts";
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
