import { type Future, type Micros, partingOf, type Recording, SECOND, TIMINGS } from "../../engine/index.ts";
import type { WorldState } from "../store/worlds.ts";

/** Two futures that have only just parted are run on for so many election timeouts, and a lease. */
const ELECTIONS = 4;

/** Up to when two futures of the sandbox are compared: as far as either has gone, and until something can have come of it. */
export function horizonOf({ spec, commands }: Recording, other: Future, { headAt, told }: WorldState): Micros {
  const { tick, electionTicks, electionSpreadTicks } = TIMINGS[spec.config.timing];
  const settles = ELECTIONS * (electionTicks + electionSpreadTicks) * tick + (spec.config.lab?.params.ttl ?? 0);
  const parted = Math.min(headAt, partingOf(commands, other.commands)?.at ?? 0);
  const storyEnds = told === undefined ? 0 : told.plot.startsAt + Math.round(told.plot.endsAt * SECOND);
  return Math.max(headAt, other.at, storyEnds, parted + settles);
}
