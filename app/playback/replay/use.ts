import { createContext, use } from "react";
import { useStore } from "zustand";
import { present } from "../../../engine/index.ts";
import type { Narrator, Telling } from "./replay-player.ts";

export const NarratorContext = createContext<Narrator | null>(null);

export function useNarrator(): Narrator {
  return present(use(NarratorContext), "a narrator above");
}

/** @param select gives what the store holds, or a primitive */
export function useTelling<Fact>(select: (telling: Telling) => Fact): Fact {
  return useStore(useNarrator().store, select);
}

/** For what moves: renders with every frame. */
export function useMoment(): Telling {
  return useTelling((telling) => telling);
}
