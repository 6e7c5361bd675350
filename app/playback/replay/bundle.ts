import type { Replay, ScriptedStory } from "../../../engine/replay.ts";

/** A story as the build ships it: with the film of its own run, so that it plays before any engine is there. */
export interface StoryBundle {
  readonly story: ScriptedStory;
  readonly replay: Replay;
}
