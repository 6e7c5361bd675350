/** A story as a clicker goes through it: its stops, and for each the one film and place that it always has. */
import {
  chapterOf,
  layOut,
  lengthOf,
  playbackTimeAt,
  type Plot,
  plotOf,
  type RecordedAction,
  type Replay,
  type Script,
  type ScriptedStory,
  solutionOf,
  stillOf,
} from "../../../engine/replay.ts";
import type { StoryBundle } from "./bundle.ts";
import type { ReplayState } from "./state.ts";

export type RecordReplay = (plot: Plot, actions: readonly RecordedAction[]) => Promise<Replay>;

export interface Stop {
  /** Its scene's place in the script. */
  readonly index: number;
  /** What comes of a turn that ends its chapter: no scene of the script tells that. */
  readonly outcome: boolean;
}

/** So far before its end a scene is still the one shown, in seconds of watching. */
const BRINK = 1e-7;
const REPLAYS_CACHED = 12;

export function stopsOf(script: Script): Stop[] {
  return script.scenes.flatMap(({ turn }, index) => [
    { index, outcome: false },
    ...(turn !== undefined && chapterOf(script, index).at(-1) === index ? [{ index, outcome: true }] : []),
  ]);
}

/** With the turns before the stop done as "Show me" does them. */
export async function replayAtStop(
  story: ScriptedStory,
  recordReplay: RecordReplay,
  stop: Stop,
  own: readonly RecordedAction[] = [],
): Promise<Replay> {
  const { script } = story;
  const replay = await recordReplay(plotOf(story, script.scenes[chapterOf(script, stop.index)[0] ?? 0]?.future), own);
  const open = layOut(script, stop.index, replay).scenes.find((scene) => scene.turn?.doneBy === null);
  if (open?.turn === undefined || (open.index === stop.index ? !stop.outcome : (open.index ?? 0) > stop.index))
    return replay;
  const command = solutionOf(open.turn, replay, open.from);
  if (command === null || own.some(({ at }) => at > open.from)) return replay;
  return await replayAtStop(story, recordReplay, stop, [...own, { at: open.from + 1, command }]);
}

/** What is watched on the way to a stop. A scene plays to its `still` frame or its end; a turn stands at its question. */
export function legTo({ index, outcome }: Stop, { chapter, timeScale }: Pick<ReplayState, "chapter" | "timeScale">) {
  const scene = chapter.scenes.findLastIndex((one) => one.index !== null && one.index <= index);
  const startOf = (place: number) => timeScale.find((stretch) => stretch.scene === place)?.starts;
  const deed = chapter.scenes[outcome ? scene : scene - 1]?.turn?.doneBy ?? null;
  const starts = startOf(scene) ?? 0;
  const from = deed === null ? starts : playbackTimeAt(timeScale, deed.at);
  const shown = chapter.scenes[scene];
  if (shown?.turn?.doneBy === null) return { from, to: starts };
  if (shown?.hasStill === true && !outcome) return { from, to: stillOf(timeScale, shown) };
  const next = outcome ? undefined : startOf(scene + 1);
  return { from, to: next === undefined ? lengthOf(timeScale) : next - BRINK };
}

/** The way back needs no engine, and neither does the film that was shipped. */
export function cacheReplays({ story, replay }: StoryBundle, recordReplay: RecordReplay): RecordReplay {
  const shipped = JSON.stringify([plotOf(story), []]);
  const kept = new Map<string, Promise<Replay>>();
  return async (plot, own) => {
    const key = JSON.stringify([plot, own]);
    if (key === shipped) return replay;
    const coming = kept.get(key) ?? recordReplay(plot, own);
    kept.delete(key);
    kept.set(key, coming);
    coming.catch(() => kept.delete(key));
    for (const old of [...kept.keys()].slice(0, -REPLAYS_CACHED)) kept.delete(old);
    return await coming;
  };
}
