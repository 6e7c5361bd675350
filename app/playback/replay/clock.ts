import type { ReplayPlayer } from "./replay-player.ts";

/** A frame that came late, or after the tab was hidden, skips no words. */
const FRAME_SECONDS_MAX = 0.25;

/** Frames are asked for only while it plays. */
export function keepTime(player: ReplayPlayer): void {
  let last: number | null = null;
  const frame = (now: number): void => {
    player.pass(Math.min(FRAME_SECONDS_MAX, Math.max(0, now - (last ?? now)) / 1_000));
    last = player.state.playing ? now : null;
    if (last !== null) requestAnimationFrame(frame);
  };
  const begin = (): void => {
    if (last !== null || !player.state.playing) return;
    last = performance.now();
    requestAnimationFrame(frame);
  };
  player.store.subscribe(begin);
  begin();
}
