/** Plays a failing run of the search up to its damage. */
import { type Micros, type ProcessId, SECOND } from "../../../../engine/index.ts";
import type { LabTrialRun } from "../../../../engine/api/fault-search.ts";
import type { LivePlayback, PlannedSegment } from "../../../playback/live/controls.ts";
import { verdictOf } from "../../../shared/view/lock-facts.ts";
import { readRunState } from "../../../playback/store/run-state.ts";
import { useSelectedClient } from "../../../views/live/debugger/selection.ts";

/** The longest playing time between two notable events, and of the whole run. */
const WAIT_MAX: Micros = 3 * SECOND;
const TOTAL_MAX: Micros = 30 * SECOND;

/** Resolves when playback has paused at the damage, or when the user has changed or replaced the run. */
export async function watchRun(
  player: LivePlayback,
  run: LabTrialRun,
  damage: { at: Micros; client: ProcessId },
): Promise<void> {
  const { spec, commands } = run.recording;
  // No client moves during the servers' warm-up.
  const start = Math.min(spec.config.lab?.warmUp ?? 0, damage.at);
  player.pause();
  player.setSpeed(1);
  const opening = player.restart(spec, commands);
  const request = player.latestRequest;
  if (!(await opening) || player.latestRequest !== request) return;
  useSelectedClient.setState(damage.client, true);
  // Servers in workers of their own are too slow for a long wait.
  await Promise.all([player.placeInline(), player.runTo(start)]);
  if (player.latestRequest !== request || start === damage.at) return;
  player.playPlan(planOf(run, start, damage.at));
  await reach(player, damage.at);
}

function planOf({ account }: LabTrialRun, start: Micros, end: Micros): PlannedSegment[] {
  const times = account.events.map(({ at }) => at).filter((at) => start < at && at < end);
  const ends = [...new Set(times), end].toSorted((a, b) => a - b);
  const waits = ends.map((to, i) => ({ to, length: to - (ends[i - 1] ?? start) }));
  const total = waits.reduce((sum, { length }) => sum + Math.min(length, WAIT_MAX), 0);
  return waits.map(({ to, length }) => ({
    to,
    factor: Math.max(1, length / WAIT_MAX) * Math.max(1, total / TOTAL_MAX),
  }));
}

function reach(player: LivePlayback, end: Micros): Promise<void> {
  const watched = readRunState(player.runId).revision;
  let wasPlaying = true;
  let hasResumed = false;
  return new Promise((resolve) => {
    const unsubscribe = player.subscribe(() => {
      const { view, playing, revision } = readRunState(player.runId);
      if (revision !== watched || (view.at >= end && !playing)) {
        unsubscribe();
        return resolve();
      }
      const isOver = view.lab !== null && verdictOf(view.lab).is === "over";
      // The page pauses once when every client has finished, but a delayed request can do its damage after that.
      const resumes = isOver && wasPlaying && !playing && !hasResumed;
      hasResumed = isOver && (hasResumed || resumes);
      wasPlaying = playing;
      if (resumes) player.play();
    });
  });
}
