/** Creates live players in a browser. */
import type { WorldId } from "../../../engine/index.ts";
import { connectEngine } from "../engine/connect.ts";
import { cacheEngines } from "../engine/loader.ts";
import type { LivePlayback } from "./controls.ts";
import { type Environment, LivePlayer } from "./live-player.ts";

export const browser: Environment = {
  connect: cacheEngines(connectEngine),
  requestFrame: (callback, delayMs) => {
    let frame = 0;
    const request = (): void => {
      frame = requestAnimationFrame(callback);
    };
    // Each requested frame makes the browser run its rendering steps, even if nothing is drawn.
    const timer = delayMs > 0 ? window.setTimeout(request, delayMs) : 0;
    if (delayMs <= 0) request();
    return () => {
      window.clearTimeout(timer);
      cancelAnimationFrame(frame);
    };
  },
  isHidden: () => document.hidden,
  onVisibility: (listener) => {
    document.addEventListener("visibilitychange", listener);
    return () => document.removeEventListener("visibilitychange", listener);
  },
  linkBase: () => location.href.split("#", 1)[0] ?? "",
};

export function createLivePlayback(world: WorldId, overrides: Partial<Environment> = {}): LivePlayback {
  return new LivePlayer(world, { ...browser, ...overrides });
}
