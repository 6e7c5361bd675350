import type { Compute } from "../playback.ts";
import type { PresentationOptions, PresentationPlayback } from "./controls.ts";
import { defaultOptions, withClock } from "./create.ts";
import { Presentation } from "./presentation.ts";
import type { StoryBundle } from "./state.ts";

export function createPresentation(
  bundle: StoryBundle,
  compute: Compute,
  options: Partial<PresentationOptions> = {},
): PresentationPlayback {
  return withClock(new Presentation(bundle, compute, { ...defaultOptions(), ...options }));
}
