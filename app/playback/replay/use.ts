import { useStore } from "zustand";
import { useShallow } from "zustand/react/shallow";
import { drawnTime } from "../../../engine/api/replay.ts";
import { usePlayback } from "../use.ts";
import type { ReplayPlayback } from "./controls.ts";
import type { ReplayState } from "./state.ts";

/** For the story views, which are only rendered for a replay. */
export const useReplayPlayback = usePlayback as () => ReplayPlayback;

/** @param select must return a primitive or a stable reference */
export function useReplayState<Value>(select: (state: ReplayState) => Value): Value {
  return useStore(useReplayPlayback().store, select);
}

/** Renders the component on every animation frame. During a rest, its playback time stands still too. */
export function useReplayFrame(): ReplayState {
  return useReplayState(
    useShallow((state) => ({ ...state, playbackTime: drawnTime(state.timeScale, state.playbackTime) })),
  );
}
