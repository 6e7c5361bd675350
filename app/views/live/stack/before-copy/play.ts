/** Plays the crash before the copy in a live run. */
import { type Micros, SECOND } from "../../../../../engine/index.ts";
import type { LivePlayback } from "../../../../playback/live/controls.ts";
import { focusOn } from "../../../../playback/live/stack.ts";
import { patchRunState, readRunState, runsStore, type RunState } from "../../../../playback/store/run-state.ts";
import { stageCrash } from "./stage.ts";

/** The failover and the next poll are over by then. */
const WATCHED_FOR: Micros = 5 * SECOND;

/** @returns false if the run was left as it was */
export async function crashBeforeCopy(player: LivePlayback, grantedAt: Micros): Promise<boolean> {
  const state = (): RunState => readRunState(player.runId);
  const before = state();
  player.pause();
  patchRunState(player.runId, { frozen: before.view });
  const isStaged = await stageCrash(
    {
      view: () => state().view,
      seek: (at) => player.seek(at),
      runTo: (at) => player.runTo(at),
      dispatch: (command) => player.dispatch(command),
      release: () => player.debug({ do: "release" }),
    },
    grantedAt,
  ).finally(() => patchRunState(player.runId, { frozen: undefined }));
  if (!isStaged) {
    await player.seek(before.view.at);
    if (before.playing) player.play();
    return false;
  }
  focusOn(player, { followed: undefined, member: undefined });
  player.setSpeed("auto");
  player.play();
  pauseAtOverlap(player);
  return true;
}

/** The first holder notices its loss within a second or two, which is too soon to read the picture. */
function pauseAtOverlap(player: LivePlayback): void {
  const staged = readRunState(player.runId);
  const unsubscribe = runsStore.subscribe(() => {
    const { spec, revision, view, playing } = readRunState(player.runId);
    const overlap = view.lab?.overlaps.find(({ from }) => from > staged.view.at);
    const isSameRun = spec === staged.spec && revision === staged.revision;
    if (!isSameRun || overlap !== undefined || view.at > staged.view.at + WATCHED_FOR) unsubscribe();
    if (!isSameRun || overlap === undefined || !playing) return;
    player.pause();
    void player.runTo(overlap.from + 1);
  });
}
