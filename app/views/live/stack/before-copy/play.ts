/** Plays the crash before the copy in a live run of a lock. */
import { type Micros, SECOND } from "../../../../../engine/index.ts";
import type { LivePlayback } from "../../../../playback/live/controls.ts";
import { readRunState, runsStore } from "../../../../playback/store/run-state.ts";
import { playStaged } from "../staged/play.ts";
import { stageCrash } from "./stage.ts";

/** The failover and the next poll are over by then. */
const WATCHED_FOR: Micros = 5 * SECOND;

/** @returns false if the run was left as it was */
export async function crashBeforeCopy(player: LivePlayback, grantedAt: Micros): Promise<boolean> {
  const isStaged = await playStaged(player, async (run) => (await stageCrash(run, grantedAt)) || null);
  if (isStaged) pauseAtOverlap(player);
  return isStaged !== null;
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
