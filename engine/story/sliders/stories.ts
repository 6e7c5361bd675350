/** Joins the sliders to their stories. Only the build and the export command need this, so the catalogue omits it. */
import { present } from "../../base/assert.ts";
import { NARRATED_STORIES } from "../catalog.ts";
import type { ReplaySource } from "../solved.ts";
import type { ScriptedStory } from "../story.ts";
import type { Slider } from "./slider.ts";
import { SLIDERS } from "./index.ts";
import { recordSlider } from "./record.ts";

const slidersOf = (storyId: string): Slider[] => SLIDERS.filter(({ story }) => story === storyId);

export function withSliders(story: ScriptedStory): ScriptedStory {
  const controls = slidersOf(story.id).map(({ name, question }) => [name, question] as const);
  return controls.length === 0
    ? story
    : { ...story, script: { ...story.script, controls: Object.fromEntries(controls) } };
}

export function storyOfSlider(slider: Slider, replayOf: ReplaySource): ScriptedStory {
  const story = NARRATED_STORIES.find(({ id }) => id === slider.story);
  return recordSlider(slider, present(story, `story ${slider.story}`), replayOf);
}
