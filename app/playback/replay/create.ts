import type { Compute, StoryBundle } from "../playback.ts";
import type { LayOut, ReplayOptions, ReplayPlayback } from "./controls.ts";
import { ReplayPlayer } from "./replay-player.ts";

export function createReplayPlayback(bundle: StoryBundle, compute: Compute, layOut: LayOut): ReplayPlayback {
  return withClock(new ReplayPlayer(bundle, compute, defaultOptions(), layOut));
}

/** Limits the jump after a slow frame or a hidden tab, so that no caption is skipped. */
const FRAME_SECONDS_MAX = 0.25;

export function defaultOptions(): ReplayOptions {
  return { autoplay: !matchMedia("(prefers-reduced-motion: reduce)").matches };
}

/** Drives a player from animation frames, which are requested only while it plays. */
export function withClock<Player extends ReplayPlayer>(player: Player): Player {
  let last: number | null = null;
  const frame = (now: number): void => {
    try {
      player.pass(Math.min(FRAME_SECONDS_MAX, Math.max(0, now - (last ?? now)) / 1_000));
    } finally {
      // A listener that throws must not stop the clock for good.
      last = player.state.playing ? now : null;
      if (last !== null) requestAnimationFrame(frame);
    }
  };
  const start = (): void => {
    if (last !== null || !player.state.playing) return;
    last = performance.now();
    requestAnimationFrame(frame);
  };
  player.subscribe(start);
  start();
  return player;
}
