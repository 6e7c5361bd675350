import type { Compute, StoryBundle } from "../playback.ts";
import type { PresentationOptions, PresentationPlayback } from "./controls.ts";
import { defaultOptions, withClock } from "./create.ts";
import { Presentation } from "./presentation.ts";

export function createPresentation(
  bundle: StoryBundle,
  compute: Compute,
  options: Partial<PresentationOptions> = {},
): PresentationPlayback {
  return withClock(new Presentation(bundle, compute, { ...defaultOptions(), ...options }));
}
