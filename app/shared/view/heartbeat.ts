import type { Micros, Timing } from "../../../engine/index.ts";

/** With fast timings, two intervals are nearly a whole election timeout, and no ring would be seen to drain. */
const TIMEOUT_SHARE_MAX = 0.7;

/** An election timer that has run for this long has missed a heartbeat. */
export function missedHeartbeat({ tick, heartbeatTicks, electionTicks }: Timing): Micros {
  return tick * Math.min(2 * heartbeatTicks, TIMEOUT_SHARE_MAX * electionTicks);
}
