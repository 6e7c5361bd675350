import type { EntryView, LeaseView } from "../../../../../engine/index.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";

/** The lease of the key that holds the lock. */
export function holdersLease({ lab, etcd }: Mirror): LeaseView | undefined {
  const identity = lab?.held.findLast(({ to }) => to === null)?.identity;
  if (!lab || !etcd || !identity) return undefined;
  // A lock with a single key identifies its holder by the lease instead.
  const key = etcd.keys.get(identity) ?? etcd.keys.get(lab.lock);
  return etcd.leases.get(key?.changes.at(-1)?.lease ?? "");
}

/** Whether the client that got this lease has asked for the lock again since. */
export function isOldLease({ lab }: Mirror, lease: LeaseView | undefined): boolean {
  const askedAt = lab?.clients.find(({ id }) => id === lease?.grantedTo)?.askedAt ?? 0;
  return lease !== undefined && lease.grantedAt < askedAt;
}

/** The uncommitted entry that would end the holder's lease. */
export function pendingRevocation(view: Mirror): EntryView | undefined {
  const id = holdersLease(view)?.id;
  return [...(view.etcd?.entries.values() ?? [])].findLast(
    ({ action, lease, stage }) => action === "revoke" && lease === id && (stage === "proposed" || stage === "stored"),
  );
}
