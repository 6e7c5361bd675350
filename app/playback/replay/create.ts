import type { Compute } from "../playback.ts";
import type { StoryBundle } from "./bundle.ts";
import { defaultOptions, withClock } from "./clock.ts";
import type { ReplayPlayback } from "./controls.ts";
import { ReplayPlayer } from "./replay-player.ts";

export function createReplayPlayback(bundle: StoryBundle, compute: Compute): ReplayPlayback {
  return withClock(new ReplayPlayer(bundle, compute, defaultOptions()));
}
