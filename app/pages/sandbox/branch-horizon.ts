import {
  type Branch,
  LINK_LIMITS,
  type Micros,
  divergenceOf,
  type Recording,
  SECOND,
  TIMINGS,
} from "../../../engine/index.ts";
import type { RunState } from "../../playback/store/worlds.ts";

/** Branches that have just diverged run on for this many election timeouts, plus one lease TTL. */
const ELECTIONS = 4;

/** The time up to which two branches are compared: as far as either has run, and long enough to show an effect. */
export function horizonOf({ spec, commands }: Recording, other: Branch, world: RunState): Micros {
  const { headAt, headN, loadedStory, recordEndsAt } = world;
  if (recordEndsAt !== undefined) return recordEndsAt;
  const { tick, electionTicks, electionSpreadTicks } = TIMINGS[spec.config.timing];
  const settles = ELECTIONS * (electionTicks + electionSpreadTicks) * tick + (spec.config.lab?.params.ttl ?? 0);
  const { n = 0, at = 0 } = divergenceOf(commands, other.commands) ?? {};
  // A run file may name a divergence that would take minutes to reach.
  if (n > headN + LINK_LIMITS.events) return headAt;
  const storyEnds =
    loadedStory === undefined ? 0 : loadedStory.plot.startsAt + Math.round(loadedStory.plot.endsAt * SECOND);
  return Math.max(headAt, other.at, storyEnds, at + settles);
}
