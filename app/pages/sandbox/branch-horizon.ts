import {
  type Branch,
  LINK_LIMITS,
  type Micros,
  divergenceOf,
  type Recording,
  SECOND,
  TIMINGS,
} from "../../../engine/index.ts";
import type { WorldState } from "../../playback/store/worlds.ts";

/** Two futures that have only just parted are run on for so many election timeouts, and a lease. */
const ELECTIONS = 4;

/** Up to when two futures of the sandbox are compared: as far as either has gone, and until something can have come of it. */
export function horizonOf({ spec, commands }: Recording, other: Branch, world: WorldState): Micros {
  const { headAt, headN, loadedStory, recordEndsAt } = world;
  if (recordEndsAt !== undefined) return recordEndsAt;
  const { tick, electionTicks, electionSpreadTicks } = TIMINGS[spec.config.timing];
  const settles = ELECTIONS * (electionTicks + electionSpreadTicks) * tick + (spec.config.lab?.params.ttl ?? 0);
  const { n = 0, at = 0 } = divergenceOf(commands, other.commands) ?? {};
  // A file may name a parting that would take minutes to reach.
  if (n > headN + LINK_LIMITS.events) return headAt;
  const storyEnds =
    loadedStory === undefined ? 0 : loadedStory.plot.startsAt + Math.round(loadedStory.plot.endsAt * SECOND);
  return Math.max(headAt, other.at, storyEnds, at + settles);
}
