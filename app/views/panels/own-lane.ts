import { type ComponentType, createContext } from "react";
import type { Micros } from "../../../engine/index.ts";

export interface LaneProps {
  readonly x: (at: Micros) => number;
  /** How far the run has been simulated. */
  readonly end: Micros;
}

/** Lets a page without a lock run supply its own component for the timeline's lock lane. */
export const OwnLane = createContext<{ readonly Lane: ComponentType<LaneProps> } | undefined>(undefined);
