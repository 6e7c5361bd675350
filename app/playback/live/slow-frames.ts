import type { FrameListener, LivePlayback } from "./controls.ts";

const INTERVAL_MS = 100;

/**
 * Like `onFrame`, but at most ten times a second during playback. All such listeners run in the same frames, because a
 * frame costs a layout and a paint however little has changed.
 */
export function onSlowFrame(player: LivePlayback, listener: FrameListener): () => void {
  let last = -1;
  return player.onFrame((view, now) => {
    const interval = Math.floor(Number(document.timeline.currentTime) / INTERVAL_MS);
    if (interval === last && player.position().playing) return;
    last = interval;
    listener(view, now);
  });
}
