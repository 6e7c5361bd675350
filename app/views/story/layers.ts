import type { Story } from "../../../engine/replay.ts";

export type StagedStory = Pick<Story, "spec" | "hasStack" | "script">;

/** The stages that show several layers at once. Each is a download of its own. */
export type Layers = "members" | "stack" | "terminals";

/** For a story with `hasStack`. The page loads this stage, and the player's build packs it with the story. */
export function layersOf({ spec, script }: StagedStory): Layers {
  if (script?.staging?.opensMembers) return "members";
  return spec.config.lab ? "stack" : "terminals";
}
