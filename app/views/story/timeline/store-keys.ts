/** Chooses the keys of a replay's store that get a lane. */
import type { Replay, StoreReplay } from "../../../../engine/api/replay.ts";

type Change = StoreReplay["changes"][number];

/** A run that consists of a single put is shown as that put's progress. */
export function isSinglePut({ changes, leases, lines }: StoreReplay): boolean {
  return changes.length <= 1 && leases.length === 0 && /\bput /.test(lines[0]?.text ?? "");
}

/** The latest change of each key, by importance: real clients' locks, the user's keys, existing keys, recent changes. */
export function rankedKeys(changes: readonly Change[], { account }: Replay): Change[] {
  const locks = [...new Set(account.holds.flatMap(({ isLease, identity }) => (isLease ? [] : identity)))];
  const isLock = ({ key, type }: Change): boolean =>
    locks.some((lock) => key === lock || (type === "put" && key.startsWith(`${lock}/`)));
  const own = new Set(changes.filter(({ isBackground }) => !isBackground).map(({ key }) => key));
  const rank = (change: Change): number =>
    4 * Number(isLock(change)) + 2 * Number(own.has(change.key)) + Number(change.type === "put");
  return [...new Map(changes.map((change) => [change.key, change])).values()].toSorted(
    (a, b) => rank(b) - rank(a) || b.revision - a.revision,
  );
}
