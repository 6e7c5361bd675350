/** Loads a slider with its views. */
import { CONTROLS } from "virtual:stories/controls";
import type { StoryBundle } from "../playback/playback.ts";
import { loadSliderViews } from "../views/slider/lazy.ts";

export const CONTROL_NAMES: readonly string[] = [...CONTROLS.keys()];

/** @returns null if there is no slider of that name */
export async function loadControlBundle(name: string): Promise<StoryBundle | null> {
  const load = CONTROLS.get(name);
  if (load === undefined) return null;
  const [bundle] = await Promise.all([load(), loadSliderViews()]);
  return bundle.default as StoryBundle;
}
