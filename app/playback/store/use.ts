/** React hooks for the live-run store. Each renders again only when its selector's result changes. */
import { createContext, useContext } from "react";
import { useStore } from "zustand";
import type { WorldId } from "../../../engine/index.ts";
import type { Mirror } from "./mirror.ts";
import { MAIN_WORLD, worldIn, worldsStore, type RunState } from "./worlds.ts";

/** The id of the run that the components inside it show. */
export const WorldContext = createContext<WorldId>(MAIN_WORLD);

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
