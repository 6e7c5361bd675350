import { type Micros, SECOND } from "../../../engine/index.ts";
import type { TimeSpan } from "../../../engine/api/replay.ts";

/** A run up to this length is exported whole. */
const SHORT: Micros = 45 * SECOND;
const BEFORE: Micros = 2 * SECOND;
/** Long enough for an election, and for a lease to expire. */
const AFTER: Micros = 18 * SECOND;

/** The part of a run that an export proposes: the user's last actions and what followed, or else the end. */
export function proposedSpan(end: Micros, actionTimes: readonly Micros[]): TimeSpan {
  if (end <= SHORT) return { from: 0, to: end };
  const past = actionTimes.filter((at) => at <= end);
  const last = past.at(-1) ?? end - AFTER;
  const first = Math.min(last, ...past.filter((at) => last - at < SHORT - AFTER));
  return { from: Math.max(0, first - BEFORE), to: Math.min(end, last + AFTER) };
}
