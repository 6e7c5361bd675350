/** Runs the stories for the build. */
import { SYSTEMS_KIT } from "../../engine/scenario/systems.ts";
import { ALL_STORIES, COURSE } from "../../engine/story/catalog.ts";
import type { Film } from "../../engine/story/replay.ts";
import type { Outcome } from "../../engine/story/outcome/outcome.ts";
import { outcomeOf } from "../../engine/story/outcome/run.ts";
import { shoot } from "../../engine/story/record-replay.ts";
import type { ScriptedStory } from "../../engine/story/story.ts";

export { COURSE };

export interface Replay {
  readonly story: ScriptedStory;
  readonly film: Film;
}

export function replayOf(story: ScriptedStory): Replay {
  return { story, film: shoot(SYSTEMS_KIT, story) };
}

export function outcomes(): Outcome[] {
  return ALL_STORIES.map((story) => {
    try {
      return outcomeOf(story);
    } catch (cause) {
      throw new Error(`Story ${story.id} failed.`, { cause });
    }
  });
}
