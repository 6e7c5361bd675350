import type { Compute, StoryBundle } from "../playback.ts";
import type { PresentationOptions, PresentationPlayback } from "./controls.ts";
import { SliderPlayer } from "./slider-player.ts";
import { defaultOptions, withClock } from "./create.ts";
import { Presentation } from "./presentation.ts";

export function createPresentation(
  bundle: StoryBundle,
  compute: Compute,
  options: Partial<PresentationOptions> = {},
): PresentationPlayback {
  const Player = bundle.story.script.control ? SliderPlayer : Presentation;
  return withClock(new Player(bundle, compute, { ...defaultOptions(), ...options }));
}
