/** Loads a slider with its views. */
import { CONTROLS } from "virtual:stories/controls";
import type { StoryBundle } from "../playback/playback.ts";
import { loadSliderViews } from "../views/slider/lazy.ts";
import { loadViewsFor } from "../views/story/lazy-views.ts";

export const CONTROL_NAMES: readonly string[] = [...CONTROLS.keys()];

/** @returns null if there is no slider of that name */
export async function loadControlBundle(name: string): Promise<StoryBundle | null> {
  const load = CONTROLS.get(name);
  if (load === undefined) return null;
  const [loaded] = await Promise.all([load(), loadSliderViews()]);
  const bundle = loaded.default as StoryBundle;
  await loadViewsFor(bundle.story);
  return bundle;
}
