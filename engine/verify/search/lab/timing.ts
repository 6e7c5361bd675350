/** The times of a fault search. They derive from the lab's TTL and work, so that any settings are searched alike. */
import { type Micros, MS, SECOND } from "../../../base/units.ts";
import { goalOf } from "../../../labs/catalog.ts";
import { type LabConfig, paramsOf } from "../../../labs/config.ts";

/** Time for an election or a failover, a request timeout and a reconnection. */
export const RECOVERY: Micros = 20 * SECOND;
/** Servers notice an expiry up to this much later: ZooKeeper rounds it up to a tick. */
const EXPIRY_LAG: Micros = 2 * SECOND;

export interface LabTiming {
  /** A fault that is shorter than the TTL. */
  readonly short: Micros;
  /** The lease expires, and the fault ends while the next holder works. */
  readonly medium: Micros;
  /** The lease expires, and the next holder finishes. */
  readonly long: Micros;
  /** The size of a clock jump. */
  readonly jump: Micros;
  /** One turn, the leases that dead clients left, and recovery. */
  readonly turnBound: Micros;
  /** A service has no turns. It should notice a lost registration at its next renewal. */
  readonly progressBound: Micros;
}

export function timingOf(lab: LabConfig): LabTiming {
  const largest = (name: "ttl" | "work" | "retry" | "beatEvery"): Micros =>
    Math.max(...lab.clients.map((_, i) => paramsOf(lab, i)[name]));
  const [ttl, work, retry] = [largest("ttl"), largest("work"), largest("retry")];
  const medium = roundUp(ttl + Math.min(EXPIRY_LAG, ttl / 2));
  const turnBound = roundUp(RECOVERY + work + 2 * ttl + retry);
  return {
    short: roundUp(ttl / 3),
    medium,
    long: roundUp(Math.max(2 * ttl, medium + retry + work)),
    jump: medium,
    turnBound,
    progressBound: goalOf(lab.system) === "listing" ? Math.max(RECOVERY, 2 * largest("beatEvery")) : turnBound,
  };
}

/** Rounds to a number that reads well. */
function roundUp(time: number): Micros {
  const unit = time >= 3 * SECOND ? SECOND : time >= 300 * MS ? 100 * MS : MS;
  return Math.ceil(time / unit) * unit;
}
