import { createContext, useContext, useState } from "react";
import { useStore } from "zustand";
import type { Micros, WorldId } from "../../../engine/index.ts";
import { usePlayback } from "../use.ts";
import type { Mirror } from "../store/mirror.ts";
import { MAIN_WORLD, type RunState, worldIn, worldsStore } from "../store/worlds.ts";
import { hasStarted } from "../store/selectors.ts";
import type { LivePlayback } from "./controls.ts";

/** For the sandbox's views, which are only rendered for a live run. */
export const usePlayer = usePlayback as () => LivePlayback;

/** The id of the run that the components inside it show. */
export const WorldContext = createContext<WorldId>(MAIN_WORLD);

/** Returns a function that pauses the run and seeks to a time. */
export function usePauseAt(): (at: Micros) => void {
  const player = usePlayer();
  return (at) => {
    player.pause();
    void player.seek(at);
  };
}

export function useWorldId(): WorldId {
  return useContext(WorldContext);
}

export function useView<T>(selector: (view: Mirror) => T, world?: WorldId): T {
  const current = useWorldId();
  return useStore(worldsStore, (state) => selector(worldIn(state, world ?? current).view));
}

export function useWorld<T>(selector: (world: RunState) => T, world?: WorldId): T {
  const current = useWorldId();
  return useStore(worldsStore, (state) => selector(worldIn(state, world ?? current)));
}

/** Like `hasStarted`, but it stays true after the user seeks back to before the first leader. */
export function useStarted(): boolean {
  const now = useView(hasStarted);
  const [ever, setEver] = useState(now);
  if (now && !ever) setEver(true);
  return now || ever;
}
