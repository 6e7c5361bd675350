/** The names of the Raft invariants, and the type that describes a violation. */
import type { Micros } from "../base/units.ts";
import type { ProcessId } from "../bus/command.ts";

/** Each invariant and its source, in display order. Sections refer to the extended Raft paper. */
export const RULES = {
  /** At most one leader can be elected in a term. */
  "election-safety": "§5.2, Figure 3",
  /** A leader never overwrites or deletes entries of its log. */
  "leader-append-only": "§5.3, Figure 3",
  /** Two logs that hold an entry of the same index and term are equal up to it. */
  "log-matching": "§5.3, Figure 3",
  /** An entry committed in a term is in the logs of the leaders of all later terms. */
  "leader-completeness": "§5.4, Figure 3",
  /** No two state machines apply different entries, or reach different states, at one index. */
  "state-machine-safety": "§5.4.3, Figure 3",
  /** A leader commits entries of older terms only along with one of its own. */
  "commit-own-term": "§5.4.2, Figure 8",
  /** A member votes at most once per term, even across restarts. */
  "one-vote-a-term": "§5.2, Figure 2",
  /** A vote or acknowledgement is sent or counted only after the state that it reports is durable. */
  "promise-before-fsync": "Figure 2, thesis §3.8",
  /** Durable data survives a restart. */
  "durable-is-kept": "Figure 2, persistent state",
  /** A member's term never decreases. */
  "term-goes-back": "§5.1",
  /** A running member's commit index never decreases, and it applies only committed entries. */
  "commit-goes-back": "§5.3",
  /** Once a later term has a leader, no quorum remains for an older leader. */
  "one-leader-commits": "§5.4",
  /** Every election and commit has a majority of each half of the configuration. */
  "quorum-overlap": "§6, thesis §4.3",
  /** Only voters stand for election. */
  "only-voters-stand": "thesis §4.2.1",
  /** Members that have applied the same entries have the same configuration, and a snapshot keeps it. */
  "configuration-agrees": "§6, §7",
  /** A leader appends no change of membership while another one waits to be applied. */
  "one-change-at-a-time": "thesis §4.1",
  /** Asking for a pre-vote raises nobody's term. */
  "pre-vote-is-free": "thesis §9.6",
  /** The target of a leadership transfer has the leader's whole log. */
  "transfer-to-complete": "thesis §3.10",
  /** A read's index covers every entry that was committed when the leader received it. The value is not checked. */
  "linearizable-read": "§8, thesis §6.4",
  /** An acknowledged write is committed at the index that was reported. */
  "acknowledged-write": "§8",
  /** No member panics, unless a fault damaged its disk. */
  "no-panic": "§5",
} as const;

export type InvariantName = keyof typeof RULES;

export type ViolationDetail = number | string | null | readonly string[];
export type ViolationDetails = Readonly<Record<string, ViolationDetail>>;

/** A violated invariant. `figures` holds the values involved. */
export interface ViolatedInvariant {
  readonly rule: InvariantName;
  readonly figures: ViolationDetails;
}

export interface Violation extends ViolatedInvariant {
  /** The id of the violating trace event. */
  readonly event: number;
  readonly at: Micros;
  readonly process: ProcessId | null;
}

export function violated(rule: InvariantName, figures: ViolationDetails): ViolatedInvariant {
  return { rule, figures };
}
