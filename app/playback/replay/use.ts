import { useStore } from "zustand";
import { usePlayback } from "../use.ts";
import type { ReplayPlayback } from "./controls.ts";
import type { ReplayState } from "./state.ts";

/** For the story views, which are only rendered for a replay. */
export const useReplayPlayback = usePlayback as () => ReplayPlayback;

/** @param select must return a primitive or a stable reference */
export function useReplayState<Value>(select: (state: ReplayState) => Value): Value {
  return useStore(useReplayPlayback().store, select);
}

/** Renders the component on every animation frame. */
export function useReplayFrame(): ReplayState {
  return useReplayState((state) => state);
}
