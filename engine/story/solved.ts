/** Plays a chapter to its end by solving each of its turns automatically. */
import { type Chapter, layOut } from "./chapter.ts";
import type { Replay, RecordedAction } from "./replay.ts";
import { type Plot, plotOf, type ScriptedStory } from "./story.ts";
import { solutionOf } from "./turn.ts";

/** Simulates a plot, or looks up its replay. */
export type ReplaySource = (plot: Plot, actions?: readonly RecordedAction[]) => Replay;

/** Lays out the chapter that begins with scene `first`, solving each turn as "Show me" does. */
export function solveChapter(
  replayOf: ReplaySource,
  story: ScriptedStory,
  first: number,
  own: readonly RecordedAction[] = [],
): { replay: Replay; chapter: Chapter } {
  const replay = replayOf(plotOf(story, story.script.scenes[first]?.branch), own);
  const chapter = layOut(story.script, first, replay);
  const { turn, from = 0 } = chapter.scenes.find((scene) => scene.turn?.doneBy === null) ?? {};
  const command = turn === undefined ? null : solutionOf(turn, replay, from);
  if (command === null || own.some(({ at }) => at > from)) return { replay, chapter };
  return solveChapter(replayOf, story, first, [...own, { at: from + 1, command }]);
}
