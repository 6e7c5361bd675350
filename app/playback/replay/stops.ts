/** The stops at which a presentation waits for the clicker. Each always has the same replay and playback time. */
import {
  chapterOf,
  exactlyAt,
  layOut,
  lengthOf,
  playbackTimeAt,
  type Plot,
  plotOf,
  type RecordedAction,
  type Replay,
  type ScriptedStory,
  solutionOf,
  type StoryScript,
} from "../../../engine/replay.ts";
import type { ReplayState } from "./state.ts";
import type { StoryBundle } from "../playback.ts";

export type RecordReplay = (plot: Plot, actions: readonly RecordedAction[]) => Promise<Replay>;

export interface Stop {
  /** The scene's index in the script. */
  readonly index: number;
  /** An extra stop for the outcome of a turn that ends its chapter, which has no scene of its own. */
  readonly outcome: boolean;
}

/** Stopping this many seconds before a scene's end keeps that scene on screen. */
const EPSILON = 1e-7;
const REPLAYS_CACHED = 12;

export function stopsOf(script: StoryScript): Stop[] {
  if (script.control)
    return script.control.values.flatMap(({ isStop }, index) => (isStop ? { index, outcome: false } : []));
  return script.scenes.flatMap(({ turn }, index) => [
    { index, outcome: false },
    ...(turn !== undefined && chapterOf(script, index).at(-1) === index ? [{ index, outcome: true }] : []),
  ]);
}

/** The replay in which all turns before the stop are answered as "Show me" would answer them. */
export async function replayAtStop(
  story: ScriptedStory,
  recordReplay: RecordReplay,
  stop: Stop,
  own: readonly RecordedAction[] = [],
): Promise<Replay> {
  const { script } = story;
  const replay = await recordReplay(plotOf(story, script.scenes[chapterOf(script, stop.index)[0] ?? 0]?.branch), own);
  const open = layOut(script, stop.index, replay).scenes.find((scene) => scene.turn?.doneBy === null);
  if (open?.turn === undefined || (open.index === stop.index ? !stop.outcome : (open.index ?? 0) > stop.index))
    return replay;
  const command = solutionOf(open.turn, replay, open.from);
  if (command === null || own.some(({ at }) => at > open.from)) return replay;
  return await replayAtStop(story, recordReplay, stop, [...own, { at: open.from + 1, command }]);
}

/** The playback interval before a stop. A scene plays to its `still` frame or its end, and a turn to its question. */
export function legTo({ index, outcome }: Stop, { chapter, timeScale }: Pick<ReplayState, "chapter" | "timeScale">) {
  const scene = chapter.scenes.findLastIndex((one) => one.index !== null && one.index <= index);
  const startOf = (place: number) => timeScale.find((stretch) => stretch.scene === place)?.starts;
  const action = chapter.scenes[outcome ? scene : scene - 1]?.turn?.doneBy ?? null;
  const starts = startOf(scene) ?? 0;
  const from = action === null ? starts : playbackTimeAt(timeScale, action.at);
  const shown = chapter.scenes[scene];
  if (shown?.turn?.doneBy === null) return { from, to: starts };
  const previous = chapter.scenes[scene - 1];
  if (shown?.moment !== undefined)
    return { from: previous ? exactlyAt(timeScale, previous.stillTime) : 0, to: exactlyAt(timeScale, shown.stillTime) };
  if (shown?.hasStill === true && !outcome) return { from, to: exactlyAt(timeScale, shown.stillTime) };
  const next = outcome ? undefined : startOf(scene + 1);
  return { from, to: next === undefined ? lengthOf(timeScale) : next - EPSILON };
}

/** Caches recent replays, so that going back needs no engine. The bundled replay never needs one. */
export function cacheReplays({ story, replay }: StoryBundle, recordReplay: RecordReplay): RecordReplay {
  const shipped = JSON.stringify([plotOf(story), []]);
  // A slider keeps all of its values.
  const size = REPLAYS_CACHED + (story.script.control?.values.length ?? 0);
  const cache = new Map<string, Promise<Replay>>();
  return async (plot, own) => {
    const key = JSON.stringify([plot, own]);
    if (key === shipped) return replay;
    const request = cache.get(key) ?? recordReplay(plot, own);
    cache.delete(key);
    cache.set(key, request);
    request.catch(() => cache.delete(key));
    for (const old of [...cache.keys()].slice(0, -size)) cache.delete(old);
    return await request;
  };
}
