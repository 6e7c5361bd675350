/** A player for a world, with the browser around it. */
import type { WorldId } from "../../../engine/index.ts";
import { connectEngine } from "../engine/connect.ts";
import type { LivePlayback } from "./controls.ts";
import type { Connect, Engine, ProgramName } from "../engine/engine.ts";
import { type Environment, LivePlayer } from "./live-player.ts";

export type { FrameListener, LivePlayback } from "./controls.ts";

/** Keeps one engine per program for all players of the page. It starts on first use, and again after it was disposed. */
export function cacheEngines(connect: Connect): Connect {
  const shared = new Map<ProgramName, Promise<Engine>>();
  return async (name) => {
    const starting = shared.get(name) ?? connect(name);
    shared.set(name, starting);
    try {
      const engine = await starting;
      return {
        ...engine,
        dispose: () => {
          engine.dispose();
          if (shared.get(name) === starting) shared.delete(name);
        },
      };
    } catch (error) {
      if (shared.get(name) === starting) shared.delete(name);
      throw error;
    }
  };
}

export const browser: Environment = {
  connect: cacheEngines(connectEngine),
  requestFrame: (callback, restMs) => {
    let frame = 0;
    const ask = (): void => {
      frame = requestAnimationFrame(callback);
    };
    // A frame that is asked for costs the browser a whole turn, whether or not anything is drawn in it.
    const timer = restMs > 0 ? window.setTimeout(ask, restMs) : 0;
    if (restMs <= 0) ask();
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
  address: () => location.href.split("#", 1)[0] ?? "",
};

export function createPlayer(world: WorldId): LivePlayback {
  return new LivePlayer(world, browser);
}
