import { createContext, use, useCallback, useSyncExternalStore } from "react";
import { present } from "../../engine/index.ts";
import type { Playback } from "./playback.ts";

export const PlaybackContext = createContext<Playback | null>(null);

export function usePlayback(): Playback {
  return present(use(PlaybackContext), "a PlaybackContext around this component");
}

/** @param select must return a primitive or a stable reference, because it runs on every change */
export function usePlaybackValue<Value>(select: (playback: Playback) => Value): Value {
  const playback = usePlayback();
  const subscribe = useCallback((listener: () => void) => playback.subscribe(listener), [playback]);
  return useSyncExternalStore(subscribe, () => select(playback));
}
