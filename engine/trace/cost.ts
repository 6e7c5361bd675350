/** What a run's faults have cost: failed writes, times without a commit, new leaders and their causes, and waits for disks and links. */
import type { Micros } from "../base/units.ts";
import type { LinkEnds, ProcessId } from "../bus/command.ts";
import type { ElectionCause } from "./election-cause.ts";
import type { Interval } from "./spans.ts";

export type WriteFate = "succeeded" | "failed" | "failed-but-applied";

/** A write that has ended for its client. A failed one may still be applied later, and then changes its fate. */
export interface EndedWrite {
  /** The trace event at which the client began it. */
  readonly id: number;
  readonly client: ProcessId;
  /** The member to which it was last sent. Null if the client never had a connection for it. */
  readonly member: ProcessId | null;
  readonly askedAt: Micros;
  /** When the client learned the result, or gave up. */
  readonly at: Micros;
  readonly fate: WriteFate;
  /** The message that the client got for a failure. */
  readonly error?: string;
  /** The request itself was at fault, as with a lease that does not exist. */
  readonly isRefused?: true;
}

/** A time in which no write can commit. `engine/run/fold/stalls.ts` has the rule. */
export interface Stall extends Interval {
  readonly id: number;
}

/** A member has won an election other than the run's first. It may be the member that led before. */
export interface LeaderChange {
  /** The trace event at which it became the leader. */
  readonly id: number;
  readonly at: Micros;
  readonly process: ProcessId;
  readonly term: number;
  readonly before: ProcessId;
}

/** A member waits for an fsync that takes longer than a heartbeat interval. A crash ends the wait too. */
export interface DiskWait extends Interval {
  readonly id: number;
  readonly process: ProcessId;
}

/** A link is slower, or loses more, than the run's links did at the start. */
export interface SlowLink extends Interval {
  readonly id: number;
  /** Null stands for all links between members that have no quality of their own. */
  readonly link: LinkEnds | null;
  readonly latencyMax: Micros;
  readonly lossPerMillion: number;
  /** Which of the two is worse than usual. */
  readonly isSlow: boolean;
  readonly isLossy: boolean;
}

interface CostItems {
  readonly writes: EndedWrite;
  readonly stalls: Stall;
  readonly leaderChanges: LeaderChange;
  readonly causes: ElectionCause;
  readonly diskWaits: DiskWait;
  readonly slowLinks: SlowLink;
}

interface WriteCounts {
  /** The number of writes of each fate in the whole run, including those that a live run no longer lists. */
  readonly writeCounts: Readonly<Record<WriteFate, number>>;
}

/** The cost in the account. Writes are in the order in which they ended, and the others in which they began. */
export type Cost = WriteCounts & { readonly [Name in keyof CostItems]: readonly CostItems[Name][] };

/** The cost in the view, where each list is a table by id. */
export type CostView = WriteCounts & { readonly [Name in keyof CostItems]: ReadonlyMap<number, CostItems[Name]> };

/** A live run keeps this many of the latest successful writes, as many failed ones, and as many of each other item. */
export const COSTS_KEPT = 1_000;

export const NO_COST: CostView = {
  writeCounts: { succeeded: 0, failed: 0, "failed-but-applied": 0 },
  writes: new Map(),
  stalls: new Map(),
  leaderChanges: new Map(),
  causes: new Map(),
  diskWaits: new Map(),
  slowLinks: new Map(),
};

export function costIn({ writeCounts, writes, stalls, leaderChanges, causes, diskWaits, slowLinks }: CostView): Cost {
  return {
    writeCounts,
    writes: [...writes.values()],
    stalls: [...stalls.values()],
    leaderChanges: [...leaderChanges.values()],
    causes: [...causes.values()],
    diskWaits: [...diskWaits.values()],
    slowLinks: [...slowLinks.values()],
  };
}
