/** Runs the stories for the build. */
import { ALL_SYSTEMS } from "../../engine/scenario/systems.ts";
import { ALL_STORIES, NARRATED_STORIES } from "../../engine/story/catalog.ts";
import type { RunOutcome } from "../../engine/story/outcome/outcome.ts";
import { outcomeOf } from "../../engine/story/outcome/run.ts";
import { recordReplay } from "../../engine/story/record-replay.ts";
import type { Replay } from "../../engine/story/replay.ts";
import type { ScriptedStory } from "../../engine/story/story-data.ts";

export { NARRATED_STORIES };

export interface BuiltReplay {
  readonly story: ScriptedStory;
  readonly replay: Replay;
}

export function replayOf(story: ScriptedStory): BuiltReplay {
  return { story, replay: recordReplay(ALL_SYSTEMS, story) };
}

export function outcomes(): RunOutcome[] {
  return ALL_STORIES.map((story) => {
    try {
      return outcomeOf(story);
    } catch (cause) {
      throw new Error(`Story ${story.id} failed.`, { cause });
    }
  });
}
