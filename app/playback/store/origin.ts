import type { Micros } from "../../../engine/index.ts";
import type { RunState } from "./worlds.ts";

/**
 * The simulated time that the page's clocks show as 0, which is the story's start. Commands and links do not use it.
 */
export const originOf = ({ loadedStory }: RunState): Micros => loadedStory?.plot.startsAt ?? 0;
