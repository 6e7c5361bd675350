import type { Replay, ScriptedStory } from "../../../engine/replay.ts";

/** A story as the build ships it. It includes the replay of its own run, so it plays before an engine has loaded. */
export interface StoryBundle {
  readonly story: ScriptedStory;
  readonly replay: Replay;
}
