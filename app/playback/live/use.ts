import { createContext, useContext } from "react";
import { present } from "../../../engine/index.ts";
import type { LivePlayback } from "./create.ts";

/** The player of the world that the components inside look at; goes together with the store's `WorldContext`. */
export const PlayerContext = createContext<LivePlayback | null>(null);

export function usePlayer(): LivePlayback {
  return present(useContext(PlayerContext), "a PlayerContext around this component");
}
