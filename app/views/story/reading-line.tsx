/** A still picture under Play looks stuck, so a line under the caption fills until the run goes on. */
import { clampedRatio } from "../../../engine/api/replay.ts";
import { currentSegment, isResting, type ReplayState } from "../../playback/replay/state.ts";
import { useReplayState } from "../../playback/replay/use.ts";
import css from "./reading-line.module.css";

/** Null unless a rest is running out. */
function partRead(state: ReplayState): number | null {
  const { starts, lasts } = currentSegment(state);
  const isRunningOut = state.playing && isResting(state) && state.waitsAt !== state.playbackTime;
  return isRunningOut ? clampedRatio(state.playbackTime - starts, lasts) : null;
}

export function ReadingLine() {
  const part = useReplayState(partRead);
  return part === null ? null : <i className={css["line"]} style={{ scale: `${part} 1` }} data-reading-line="" />;
}
