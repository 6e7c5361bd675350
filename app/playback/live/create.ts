import registerProgram from "virtual:worker-program";
import type { RunId } from "../../../engine/index.ts";
import { cacheEngines, startEngine } from "../engine/loader.ts";
import { connectProgram } from "../engine/connect-program.ts";
import type { Connect } from "../engine/engine.ts";
import type { LivePlayback } from "./controls.ts";
import { type Environment, LivePlayer } from "./live-player.ts";

/** The sandbox's engine. It bundles the Raft-only worker entry point, so the first election needs no extra download. */
const connectEngine: Connect = (name) => (name === "register" ? connectProgram(name, registerProgram) : startEngine());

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

export function createLivePlayback(runId: RunId, overrides: Partial<Environment> = {}): LivePlayback {
  return new LivePlayer(runId, { ...browser, ...overrides });
}
