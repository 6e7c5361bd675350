/** A scene may ask for `show: "servers"`. The picture draws the servers, and a lock without one has them in its close-up. */
import { pictureOfLock } from "../labs/catalog.ts";
import type { RunSpec } from "../run/config.ts";
import type { PicturedSystem } from "../systems/all/views.ts";
import type { Plot, ScriptedStory, StoryScene } from "./story.ts";

export function pictureOf({ config: { lab, system = "register" } }: RunSpec): PicturedSystem | undefined {
  return lab === undefined ? system : pictureOfLock(lab.system);
}

/** The plot with what its picture needs, if it has one. */
export function withPicture<Given extends Plot>(plot: Given): Given {
  const picture = pictureOf(plot.spec);
  return picture === undefined ? plot : { ...plot, hasStack: true, picture };
}

/** The view that draws a scene. A run without a lock has no close-up. */
export function viewFor(spec: RunSpec, show: StoryScene["show"]): Pick<StoryScene, "show" | "focus"> {
  if (spec.config.lab === undefined) return { show: "stack" };
  if (show !== "servers") return { show };
  return pictureOf(spec) === undefined ? { show: "lock" } : { show: "stack", focus: "logs" };
}

export function withServersDrawn(story: ScriptedStory): ScriptedStory {
  const { spec, script, reruns } = story;
  const isDrawn = ({ show }: StoryScene): boolean => viewFor(spec, show).show === show;
  if (script.staging?.opensMembers || script.scenes.every(isDrawn)) return story;
  const scenes = script.scenes.map((scene) => (isDrawn(scene) ? scene : { ...scene, ...viewFor(spec, scene.show) }));
  const others = Object.entries(reruns ?? {}).map(([name, plot]) => [name, withPicture(plot)] as const);
  return {
    ...withPicture(story),
    ...(reruns && { reruns: Object.fromEntries(others) }),
    script: { ...script, scenes },
  };
}
