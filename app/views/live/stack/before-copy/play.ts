/** Plays the crash before the copy in a live run of a lock. */
import { type Micros, SECOND } from "../../../../../engine/index.ts";
import type { LivePlayback } from "../../../../playback/live/controls.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { pauseAtOutcome, playStaged } from "../staged/play.ts";
import { stageCrash } from "./stage.ts";

/** The failover and the next poll are over by then. */
const WATCHED_FOR: Micros = 5 * SECOND;

/** @returns false if the run was left as it was */
export async function crashBeforeCopy(player: LivePlayback, grantedAt: Micros): Promise<boolean> {
  const start = await playStaged(player, async (run) => ((await stageCrash(run, grantedAt)) ? run.view().at : null));
  if (start === null) return false;
  // The first holder notices its loss within a second or two.
  const overlapIn = ({ lab }: Mirror): Micros | undefined => {
    const overlap = lab?.overlaps.find(({ from }) => from > start);
    return overlap && overlap.from + 1;
  };
  pauseAtOutcome(player, overlapIn, start + WATCHED_FOR);
  return true;
}
