/** Loads a slider with its views. */
import { SLIDERS } from "virtual:stories/sliders";
import type { StoryBundle } from "../playback/playback.ts";
import { loadSliderViews } from "../views/slider/lazy.ts";
import { loadViewsFor } from "../views/story/lazy-views.ts";

export const SLIDER_NAMES: readonly string[] = [...SLIDERS.keys()];

/** @returns null if there is no slider of that name */
export async function loadSliderBundle(name: string): Promise<StoryBundle | null> {
  const load = SLIDERS.get(name);
  if (load === undefined) return null;
  const [loaded] = await Promise.all([load(), loadSliderViews()]);
  const bundle = loaded.default as StoryBundle;
  await loadViewsFor(bundle.story);
  return bundle;
}
