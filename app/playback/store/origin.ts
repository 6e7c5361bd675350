import type { Micros } from "../../../engine/index.ts";
import type { WorldState } from "./worlds.ts";

/** The run's own time at which the page's clocks show 0: the start of its story. Commands and links know nothing of it. */
export const originOf = ({ loadedStory }: WorldState): Micros => loadedStory?.plot.startsAt ?? 0;
