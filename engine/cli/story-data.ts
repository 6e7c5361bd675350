/** Runs the stories for the build. */
import { SYSTEMS_KIT } from "../scenario/systems.ts";
import { ALL_STORIES, COURSE } from "../story/catalog.ts";
import type { Film } from "../story/film.ts";
import type { Outcome } from "../story/outcome/outcome.ts";
import { outcomeOf } from "../story/outcome/run.ts";
import { shoot } from "../story/shoot.ts";
import type { ScriptedStory } from "../story/story.ts";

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
