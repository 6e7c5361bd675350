/**
 * Raft rules that can be disabled, to show why each exists. All are enabled by default.
 *
 * Each is one conditional next to the rule's implementation: search for its name. A disabled rule behaves like an
 * implementation that omits just that rule.
 */

/** The name of each bug and the source of the rule that it breaks. Sections refer to the extended Raft paper. */
export const RAFT_RULES = {
  /**
   * Rule: a vote survives a restart. Without it, a restarted member can vote twice in one term, which allows two
   * leaders.
   */
  "forget-vote": "§5.2, Figure 2 (persistent state)",
  /**
   * Rule: vote only for a candidate whose log is at least as up to date. Without it, a member that lacks committed
   * entries can win and overwrite them.
   */
  "vote-without-log-check": "§5.4.1",
  /**
   * Rule: a leader commits entries of older terms only along with one of its own. Without it, an old entry on a
   * majority counts as committed, although a member with a newer last term can still win and replace it. This bug also
   * omits the new leader's no-op entry (§8), which would be replicated with the old entries and hide the problem.
   */
  "commit-old-term-by-counting": "§5.4.2, Figure 8",
  /**
   * Rule: an entry is committed once a majority has it. Without it, the leader's own disk suffices, and a partitioned
   * leader keeps acknowledging writes.
   */
  "commit-without-majority": "§5.3",
  /**
   * Rule: a follower accepts entries only if the previous entry matches in index and term. Without it, any log that is
   * long enough passes the check.
   */
  "append-without-matching": "§5.3, Figure 2 (AppendEntries 2)",
  /**
   * Rule: a follower truncates its log at the first conflict with the leader. Without it, the follower keeps its own
   * entries and acknowledges entries that it does not have.
   */
  "keep-conflicting-entries": "§5.3, Figure 2 (AppendEntries 3)",
  /**
   * Rule: a leader steps down when it sees a higher term. Without it, a deposed leader counts those very replies as
   * signs of support, so its lease never ends and it leads alongside its successor.
   */
  "ignore-higher-term": "§5.1",
  /** Rule: election timeouts are randomized. Without it, all members campaign at once and split the vote forever. */
  "same-election-timeouts": "§5.2",
  /**
   * Rule: changing several voters requires a joint configuration, in which both majorities must agree. Without it, the
   * old and new configurations can form disjoint majorities.
   */
  "change-majority-at-once": "§6, thesis §4.3",
  /**
   * Rule: learners receive entries but do not count towards a quorum. Without it, the voters that elect the next leader
   * may lack a committed entry.
   */
  "count-learners": "thesis §4.2.1",
  /** Rule: a leader confirms its leadership before serving a read. Without it, a deposed leader returns stale data. */
  "read-without-quorum": "§8, thesis §6.4",
  /**
   * Rule: a new leader serves no read until an entry of its own term is committed. Without it, the leader reads at a
   * commit index that may lack its predecessor's last writes.
   */
  "read-before-first-commit": "§8, thesis §6.4",
  /**
   * Rule: a new leader appends an empty entry. Without it Raft is still safe, but inherited entries stay uncommitted,
   * and reads wait, until a client writes.
   */
  "skip-no-op": "§8",
} as const;

export type RaftRule = keyof typeof RAFT_RULES;

/** The rules that are disabled on a peer. */
export type BrokenRules = ReadonlySet<RaftRule>;

export const NO_BROKEN_RULES: BrokenRules = new Set();

export function isRaftRule(name: string): name is RaftRule {
  return Object.hasOwn(RAFT_RULES, name);
}
