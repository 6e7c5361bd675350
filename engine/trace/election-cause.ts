/** Why an election began. `engine/run/fold/election-causes.ts` decides that from what happened to the heartbeats. */
import type { Micros } from "../base/units.ts";
import type { ProcessId } from "../bus/command.ts";

export type ObstacleKind =
  /** A member sent nothing. `stop` is a graceful stop. */
  | "crash"
  | "stop"
  | "pause"
  | "disk"
  /** A link carried nothing, or took half an election timeout or more. */
  | "cut"
  | "loss"
  | "latency"
  /** The leader stopped leading. `return` is a higher term from a member that had been cut off. */
  | "lost-quorum"
  | "higher-term"
  | "return"
  | "removed";

/** Something that kept a leader's heartbeats from a follower, or the followers' answers from the leader. */
export interface Obstacle {
  readonly kind: ObstacleKind;
  /** When it began. */
  readonly at: Micros;
  /**
   * For `cut`: the voters that cannot hear the leader, or none if no voter can. For `lost-quorum`: the voters that did
   * not answer. For `higher-term` and `return`: the member that raised the term.
   */
  readonly others: readonly ProcessId[];
  /** For `latency`: how long a message took. */
  readonly takes?: Micros;
  /** For `crash` and `lost-quorum`: the name of the site with which the leader, or all the silent voters, were lost. */
  readonly site?: string;
  /** For `lost-quorum`: the one obstacle that all silent voters had. For `higher-term`: why that member campaigned. */
  readonly because?: Pick<Obstacle, "kind" | "takes">;
}

/** A campaign that has the same cause as its candidate's last one adds none. */
export interface ElectionCause {
  /** The trace event at which it was decided. */
  readonly id: number;
  readonly at: Micros;
  /** Null if the cluster has lost its leader, and no timer has run out yet. */
  readonly candidate: ProcessId | null;
  /** The member that was elected last. Null before the first election is won. */
  readonly leader: ProcessId | null;
  /** `asked`: a command told the candidate to campaign. */
  readonly is: "silence" | "handover" | "asked";
  /** In order of time. Empty unless one or two obstacles explain the whole silence. */
  readonly obstacles: readonly Obstacle[];
  /** Since the last win, a vote has taken longer than an election timeout, and its candidate had given up by then. */
  readonly hasLateVotes: boolean;
}

/** The cause of the member's latest campaign at that time. Without a member, the latest cause of any. */
export function causeAt(causes: Iterable<ElectionCause>, at: Micros, candidate?: ProcessId): ElectionCause | undefined {
  return [...causes].findLast((one) => one.at <= at && (candidate === undefined || one.candidate === candidate));
}
