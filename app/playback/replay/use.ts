import { createContext, use } from "react";
import { useStore } from "zustand";
import { present } from "../../../engine/index.ts";
import type { ReplayPlayer, ReplayState } from "./replay-player.ts";

export const ReplayContext = createContext<ReplayPlayer | null>(null);

export function useReplayPlayback(): ReplayPlayer {
  return present(use(ReplayContext), "a narrator above");
}

/** @param select gives what the store holds, or a primitive */
export function useReplayState<Fact>(select: (state: ReplayState) => Fact): Fact {
  return useStore(useReplayPlayback().store, select);
}

/** For what moves: renders with every frame. */
export function useReplayFrame(): ReplayState {
  return useReplayState((state) => state);
}
