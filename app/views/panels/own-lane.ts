import { type ComponentType, createContext } from "react";
import type { Micros } from "../../../engine/index.ts";

export interface LaneProps {
  readonly x: (at: Micros) => number;
  /** How far the run has gone. */
  readonly end: Micros;
}

/** What a page without a lab draws in the timeline's lane of locks. */
export const OwnLane = createContext<{ readonly Lane: ComponentType<LaneProps> } | undefined>(undefined);
