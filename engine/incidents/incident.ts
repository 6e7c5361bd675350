/** The incidents that a page can stage, and the record of one that it has staged. */
import { type Micros, SECOND } from "../base/units.ts";
import type { Both } from "../base/both.ts";
import type { Recorded } from "../bus/command.ts";
import type { RunConfig } from "../run/config.ts";
import type { FreeTimers } from "../systems/contract/timers.ts";

export const INCIDENT_IDS = [
  "slow-disk",
  "lost-site",
  "spikes",
  "deaf-member",
  "rolling-restart",
  "replacement",
] as const;
export type IncidentId = (typeof INCIDENT_IDS)[number];

/** No staged run is longer, even with nine members and etcd's longest election timeout. */
export const STAGED_RUN_MAX: Micros = 1_800 * SECOND;

export interface StagedRun {
  readonly config: RunConfig;
  readonly commands: readonly Recorded[];
  /** When its cost is known, and the number of events by then. */
  readonly until: Micros;
  readonly n: number;
}

/** Links store this, so that they keep their runs when a script changes. Both runs have the link's seed. */
export interface StagedIncident {
  readonly id: IncidentId;
  /** The page's configuration before its first incident. The next one starts from it too. */
  readonly base: RunConfig;
  /** Whether the runs use the cluster that the user has described. */
  readonly isOwn: boolean;
  /** Without the cure, and with it. */
  readonly runs: Both<StagedRun>;
  /** The user has asked for the cure. */
  readonly isCured?: true;
}

/** The time of the first fault. */
export const startOf = ({ commands, until }: StagedRun): Micros => commands[0]?.at ?? until;

/** The figures that the scripts use, and the page states. */
export const FAULT_FIGURES = {
  lasts: 20 * SECOND,
  fsync: 4 * SECOND,
  /** The time that an operator takes to act. */
  noticedAfter: 3 * SECOND,
  spike: 1.5 * SECOND,
  spikeLasts: 3 * SECOND,
  spikes: 4,
  downFor: 3 * SECOND,
} as const;

export const TUNED_TIMERS: FreeTimers = { heartbeatMs: 500, electionMs: 5_000 };
