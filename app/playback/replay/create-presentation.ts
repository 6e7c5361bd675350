import type { Compute } from "../playback.ts";
import type { StoryBundle } from "./bundle.ts";
import { defaultOptions, withClock } from "./clock.ts";
import type { PresentationOptions, PresentationPlayback } from "./controls.ts";
import { Presentation } from "./presentation.ts";

export function createPresentation(
  bundle: StoryBundle,
  compute: Compute,
  options: Partial<PresentationOptions> = {},
): PresentationPlayback {
  return withClock(new Presentation(bundle, compute, { ...defaultOptions(), ...options }));
}
