import type { Compute, StoryBundle } from "../playback.ts";
import { prefersStill } from "../../shared/ui/use-media.ts";
import type { ReplayOptions, ReplayPlayback } from "./controls.ts";
import { ReplayPlayer } from "./replay-player.ts";

export function createReplayPlayback(
  bundle: StoryBundle,
  compute: Compute,
  options: Partial<ReplayOptions> = {},
): ReplayPlayback {
  return withClock(new ReplayPlayer(bundle, compute, { ...defaultOptions(), ...options }));
}

/** Limits the jump after a slow frame or a hidden tab, so that no caption is skipped. */
const FRAME_SECONDS_MAX = 0.25;

export function defaultOptions(): ReplayOptions {
  return { autoplay: !prefersStill() };
}

/** Drives a player from animation frames, which are requested only while it plays. */
export function withClock<Player extends ReplayPlayer>(player: Player): Player {
  let isRunning = false;
  let last: number | null = null;
  const frame = (now: number): void => {
    try {
      player.pass(Math.min(FRAME_SECONDS_MAX, Math.max(0, now - (last ?? now)) / 1_000));
    } finally {
      // A listener that throws must not stop the clock for good.
      isRunning = player.state.playing;
      last = isRunning ? now : null;
      if (isRunning) requestAnimationFrame(frame);
    }
  };
  const start = (): void => {
    if (isRunning || !player.state.playing) return;
    isRunning = true;
    requestAnimationFrame(frame);
  };
  player.subscribe(start);
  start();
  return player;
}
