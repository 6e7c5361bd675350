import type { Kit } from "../scenario/registry.ts";
import { type Chapter, layOut } from "./chapter.ts";
import type { Film, ReadersDeed } from "./replay.ts";
import { shoot } from "./record-replay.ts";
import { plotOf, type ScriptedStory } from "./story.ts";
import { solutionOf } from "./turn.ts";

/** The chapter that begins with this scene, with each turn done as "Show me" does it. */
export function solved(
  kit: Kit,
  story: ScriptedStory,
  first: number,
  own: readonly ReadersDeed[] = [],
): { film: Film; chapter: Chapter } {
  const film = shoot(kit, plotOf(story, story.script.scenes[first]?.future), own);
  const chapter = layOut(story.script, first, film);
  const { turn, from = 0 } = chapter.scenes.find((scene) => scene.turn?.doneBy === null) ?? {};
  const command = turn === undefined ? null : solutionOf(turn, film, from);
  if (command === null || own.some(({ at }) => at > from)) return { film, chapter };
  return solved(kit, story, first, [...own, { at: from + 1, command }]);
}
