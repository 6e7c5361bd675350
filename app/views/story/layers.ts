import type { PicturedSystem } from "../../../engine/index.ts";
import type { Story, StoryScene } from "../../../engine/replay.ts";

export type StagedStory = Pick<Story, "spec" | "hasStack" | "script">;

/** The views of a stage. `drawing` shows one layer, and the others several. Each is a download of its own. */
export type Layers = "drawing" | "members" | "terminals" | PicturedSystem;

export function layersOf({ spec, script }: StagedStory, show: StoryScene["show"] | undefined): Layers {
  if (script?.staging?.opensMembers) return "members";
  if (show !== "stack") return "drawing";
  return spec.config.lab ? (script?.staging?.picture ?? "etcd") : "terminals";
}

/** The page loads these views, and the player's build packs them with the story. */
export function allLayersOf(story: StagedStory): Layers[] {
  const shows = story.script?.scenes.map(({ show }) => show) ?? [undefined];
  return [...new Set([...shows, ...(story.hasStack ? ["stack" as const] : [])].map((show) => layersOf(story, show)))];
}
