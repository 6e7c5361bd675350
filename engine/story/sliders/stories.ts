/** Joins the sliders to their stories. Only the build and the export command need this, so the catalogue omits it. */
import { present } from "../../base/assert.ts";
import { NARRATED_STORIES } from "../catalog.ts";
import type { ReplaySource } from "../solved.ts";
import type { ScriptedStory } from "../story.ts";
import type { Control } from "./slider.ts";
import { CONTROLS } from "./index.ts";
import { recordControl } from "./record.ts";

const controlsOf = (storyId: string): Control[] => CONTROLS.filter(({ story }) => story === storyId);

export function withControls(story: ScriptedStory): ScriptedStory {
  const controls = controlsOf(story.id).map(({ name, question }) => [name, question] as const);
  return controls.length === 0
    ? story
    : { ...story, script: { ...story.script, controls: Object.fromEntries(controls) } };
}

export function storyOfControl(control: Control, replayOf: ReplaySource): ScriptedStory {
  const story = NARRATED_STORIES.find(({ id }) => id === control.story);
  return recordControl(control, present(story, `story ${control.story}`), replayOf);
}
