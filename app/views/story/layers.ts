import type { PicturedSystem } from "../../../engine/index.ts";
import type { Plot, Story, StoryScene } from "../../../engine/api/replay.ts";

export type StagedStory = Pick<Story, "spec" | "hasStack" | "picture" | "script" | "reruns">;

/** The views of a stage. `drawing` shows one layer, and the others several. Each is a download of its own. */
export type Layers = "drawing" | "members" | "outcomes" | "figure" | "tour" | "lanes" | "terminals" | PicturedSystem;

/** The run of a scene's chapter, unless that is the story's own run. */
export function rerunAt({ script, reruns }: StagedStory, index: number): Plot | undefined {
  return reruns?.[script?.scenes.findLast(({ chapter }, i) => chapter && i <= index)?.branch ?? ""];
}

export function layersOf(
  story: StagedStory,
  scene: Pick<StoryScene, "show" | "isFigure" | "hides"> | undefined,
  rerun?: Plot,
): Layers {
  const { spec, picture = "etcd" } = rerun ?? story;
  if (scene?.isFigure) return "figure";
  if (story.script?.staging?.opensMembers) return "members";
  if (scene?.show !== "stack") return "drawing";
  if (story.script?.staging?.hasOnlyMembers) return "lanes";
  if (scene.hides?.includes("details")) return "tour";
  return spec.config.lab || picture === "register" ? picture : "terminals";
}

/** The views that one of a story's runs needs. The player's build packs those of its own run with the story. */
export function allLayersOf(story: StagedStory, rerun?: Plot): Layers[] {
  const scenes = story.script?.scenes.filter((_, i) => rerunAt(story, i) === rerun);
  const shown = scenes?.length ? scenes : [story.script?.scenes[0]];
  // A lesson moves without the figure of a later scene, which its stage loads once it plays.
  const needed = shown.filter((scene, i) => i === 0 || !scene?.isFigure || scene.moment !== undefined);
  const layers = needed.map((scene) => layersOf(story, scene, rerun));
  const { isFigure, ...first } = shown[0] ?? { show: "lock" };
  // A reader's action ends the figure.
  if (isFigure) layers.push(layersOf(story, first, rerun));
  if ((rerun ?? story).hasStack) layers.push(layersOf(story, { ...first, show: "stack" }, rerun));
  // A table of outcomes ends its story, so it belongs to the last scene's run.
  if (story.script?.staging?.outcomes && rerunAt(story, Infinity) === rerun) layers.push("outcomes");
  return [...new Set(layers)];
}
