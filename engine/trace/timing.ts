import type { Micros } from "../base/units.ts";

/** Timing of a Raft member. One tick is the unit in which Raft counts. */
export interface Timing {
  readonly tick: Micros;
  /** The shortest election timeout, in ticks. */
  readonly electionTicks: number;
  /** A timeout is drawn from [electionTicks, electionTicks + electionSpreadTicks). */
  readonly electionSpreadTicks: number;
  readonly heartbeatTicks: number;
}
