/**
 * Finds a term whose leader cannot have been elected, from the logs alone. The members are fixed, no disk loses what it
 * has synced, and the logs obey Log Matching. Every result is certain, but some impossible logs give none.
 *
 * A member's events are in the order of their terms, and a message has an effect only on a log in its own term. So any
 * history can be reordered term by term, and there is a moment at which all terms before T are over and T has not
 * begun. The votes of T are decided by the logs at that moment. Three things are known about those logs:
 *
 * 1. T's leader had exactly the entries that precede the first entry of T. Call them its base.
 * 2. Each entry of an earlier term that exists now existed then, because later leaders only copy such entries. So for
 *    each branch of those entries, some member had that branch up to its tip, and different tips need different members.
 * 3. The leader of a later term W had exactly its own base when it was elected. If that base ends before term T, the
 *    member had exactly that log already, unless a leader of a term from T to W - 1 had it as a prefix and sent it. This
 *    is ruled out if each of those terms has entries, so that its base is known, and no such base has that prefix.
 *    The member differs from the holder of any other tip or base, since its log is exactly this one.
 *
 * Each of these members refuses if its log is more up to date than T's base (§5.4.1). If the others are no majority,
 * T had no leader.
 *
 * Counting the present copies of an entry would be unsound. A leader that wrote nothing may have made them after the
 * vote, so "1 1", "1 1", "1 2" is possible, although term 2's leader lacks an entry that a majority has. Nor need two
 * terms with one base have two leaders, because a leader may send an entry and crash before it has synced it.
 */
import { majority } from "../../../../engine/index.ts";

interface Position {
  readonly term: number;
  readonly index: number;
}

export interface ImpossibleElection {
  readonly term: number;
  /** The last entry of the leader's log at its election. Index 0 is an empty log. */
  readonly last: Position;
  /** For each member that must have refused, an entry that it had. */
  readonly ahead: readonly Position[];
}

type Log = readonly number[];

const lastOf = (log: Log): Position => ({ term: log.at(-1) ?? 0, index: log.length });
const compare = (a: Position, b: Position): number => a.term - b.term || a.index - b.index;
/** By Log Matching, a log that has another's last entry has all of its entries. */
const hasPrefix = (log: Log, prefix: Log): boolean => log[prefix.length - 1] === prefix.at(-1);
const before = (term: number, log: Log): Log => log.filter((other) => other < term);

/** The logs of facts 2 and 3, some of them more than once. */
function heldBefore(term: number, logs: readonly Log[], bases: ReadonlyMap<number, Log>): Log[] {
  const branches = logs.map((log) => before(term, log));
  const held = branches.filter((tip) => !branches.some((log) => log.length > tip.length && hasPrefix(log, tip)));
  const senders: Log[] = [];
  for (let later = term; bases.has(later); later++) {
    const base = bases.get(later) ?? [];
    if (lastOf(base).term < term && !senders.some((sender) => hasPrefix(sender, base))) held.push(base);
    senders.push(base);
  }
  return held;
}

/** @returns the earliest term whose election is certainly impossible, or null */
export function impossibleElection(logs: readonly Log[]): ImpossibleElection | null {
  const bases = new Map(logs.flatMap((log) => [...new Set(log)].map((term) => [term, before(term, log)] as const)));
  for (const [term, base] of [...bases].sort(([a], [b]) => a - b)) {
    const last = lastOf(base);
    const held = heldBefore(term, logs, bases).map(lastOf);
    const distinct = new Map(held.map((entry) => [`${entry.term} ${entry.index}`, entry]));
    const ahead = [...distinct.values()].filter((entry) => compare(entry, last) > 0).sort(compare);
    if (logs.length - ahead.length < majority(logs.length)) return { term, last, ahead };
  }
  return null;
}
