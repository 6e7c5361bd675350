/**
 * The runtime for users' programs, as a script of its own. The page puts it in front of a worker's bundle only when a
 * run needs it, because the page's policy lets a worker load no further code.
 */
import { type LoadedEngine, loadGuestEngine } from "../guest/engine.ts";
import type { Libraries } from "../guest/guest.ts";
import type { GuestHost } from "./guest-api.ts";

const BEAT_MS = 200;

let loading: Promise<LoadedEngine> | undefined;
let beatAt = 0;

self.addEventListener("message", () => (beatAt = 0));

/** Tells the page's watchdog that guests are running. The first turn after each call always does. */
function beat(): void {
  if (Date.now() - beatAt < BEAT_MS) return;
  beatAt = Date.now();
  self.postMessage("beat");
}

const host: GuestHost = async (core, libraries: Libraries) => {
  const engine = await (loading ??= loadGuestEngine({ ...core, libraries }));
  const { interpreter } = engine;
  interpreter.libraries = { ...interpreter.libraries, ...libraries };
  interpreter.onTurn = beat;
  return engine;
};

Object.assign(self, { guestHost: host });
