/** The playback state of a replay, and its selectors. */
import type { Micros } from "../../../engine/index.ts";
import {
  type Chapter,
  exactlyAt,
  instantAt,
  lengthOf,
  type Localized,
  openTurn,
  type RecordedAction,
  type Replay,
  segmentAt,
  type TimeScale,
} from "../../../engine/replay.ts";

export interface ReplayState {
  readonly replay: Replay;
  readonly chapter: Chapter;
  readonly timeScale: TimeScale;
  /** The start times of the slowed or hurried segments that the user has set to normal speed. */
  readonly atBaseSpeed: readonly Micros[];
  /** The playhead, in seconds of playback. */
  readonly playbackTime: number;
  /** The simulated time at the playhead, counted from the story's start. */
  readonly at: Micros;
  /** An index into `chapter.scenes`. */
  readonly scene: number;
  readonly playing: boolean;
  /** A multiple of the story's own pace. */
  readonly rate: number;
  /** For how many seconds the poster frame has been shown. Null once the story has started. */
  readonly posterAge: number | null;
  /** The replay that the engine is computing: one with these user actions, or that of another chapter. */
  readonly pending: readonly RecordedAction[] | "chapter" | null;
  readonly failed: boolean;
  /** The user's earlier actions, if the user went back and acted differently. */
  readonly undone: readonly RecordedAction[] | null;
  /** The user has asked for the hint of the unanswered turn. A turn is a scene that asks the user to act. */
  readonly isHinted: boolean;
  /** The user has gone past the turn, so its answer is the script's. */
  readonly isTurnSkipped: boolean;
  /** The index of the alternative that is being compared with the run. Moving the playhead ends the comparison. */
  readonly compared: number | undefined;
}

export function isOver({ playbackTime, timeScale }: ReplayState): boolean {
  return playbackTime >= lengthOf(timeScale);
}

/** Whether the chapter has played to its end, with no turn left to answer. */
export function isFinished(state: ReplayState): boolean {
  return isOver(state) && !state.chapter.waits;
}

/** Whether the scene on screen is a turn that the user has not answered. */
export function isAsking({ chapter, scene }: ReplayState): boolean {
  const { turn } = chapter.scenes[scene] ?? {};
  return turn?.doneBy === null && !turn.isWrong;
}

export function isAnsweredWrongly({ chapter }: ReplayState): boolean {
  return openTurn(chapter)?.turn.isWrong === true;
}

/** The current scene's index in the script. For an aside (a generated scene), that of the last scripted scene. */
export function sceneIndex({ chapter, scene }: ReplayState): number {
  return chapter.scenes.slice(0, scene + 1).findLast(({ index }) => index !== null)?.index ?? chapter.first;
}

/**
 * The time that decides whether a caption is due. Rounding can place a poster a microsecond before its caption.
 * Released stories report that time to their hosts, so the playhead stays there and only the caption looks ahead.
 */
export function captionTime({ at, posterAge }: ReplayState): Micros {
  return posterAge === null ? at : at + 1;
}

/** The text under a scene's title in embeds and talks: the requested hint, else the caption, else the full text. */
export function captionOf(state: ReplayState): Localized | undefined {
  const scene = state.chapter.scenes[state.scene];
  return state.isHinted && isAsking(state) ? scene?.turn?.hint : (scene?.caption ?? scene?.text);
}

/** A playing scene starts at its beginning. A paused one shows the frame in which its text is true. */
export function sceneEntry(
  { chapter, timeScale }: Pick<ReplayState, "chapter" | "timeScale">,
  scene: number,
  playing: boolean,
): number {
  const { from = 0, stillTime = 0 } = chapter.scenes[scene] ?? {};
  if (!playing && stillTime > from) return exactlyAt(timeScale, stillTime);
  return timeScale.find((segment) => segment.scene === scene)?.starts ?? 0;
}

export type ReplayPlayhead = Pick<ReplayState, "playbackTime" | "at" | "scene" | "compared">;

export function playhead(timeScale: TimeScale, wanted: number): ReplayPlayhead {
  const playbackTime = Math.max(0, Math.min(wanted, lengthOf(timeScale)));
  return {
    playbackTime,
    at: instantAt(timeScale, playbackTime),
    scene: segmentAt(timeScale, playbackTime).scene,
    compared: undefined,
  };
}
