import type { SystemRegistry } from "../scenario/registry.ts";
import { type Chapter, layOut } from "./chapter.ts";
import type { Replay, RecordedAction } from "./replay.ts";
import { recordReplay } from "./record-replay.ts";
import { plotOf, type ScriptedStory } from "./story.ts";
import { solutionOf } from "./turn.ts";

/** The chapter that begins with this scene, with each turn done as "Show me" does it. */
export function solved(
  registry: SystemRegistry,
  story: ScriptedStory,
  first: number,
  own: readonly RecordedAction[] = [],
): { replay: Replay; chapter: Chapter } {
  const replay = recordReplay(registry, plotOf(story, story.script.scenes[first]?.future), own);
  const chapter = layOut(story.script, first, replay);
  const { turn, from = 0 } = chapter.scenes.find((scene) => scene.turn?.doneBy === null) ?? {};
  const command = turn === undefined ? null : solutionOf(turn, replay, from);
  if (command === null || own.some(({ at }) => at > from)) return { replay, chapter };
  return solved(registry, story, first, [...own, { at: from + 1, command }]);
}
