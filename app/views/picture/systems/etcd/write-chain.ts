/** What a write or an expiry means to etcd: its request, its keys, and the clients that it wakes. */
import {
  type EntryView,
  isBlockingCall,
  type Leg,
  type RequestView,
  watchCovers,
} from "../../../../../engine/index.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { type Chain, isApplied, isDeletion, isQuiet, wakingLegs } from "../../model/chain.ts";
import { loggedWriteChain } from "../raft/write-chain.ts";
import { changedNothing } from "./comparison.ts";

export function writeChain(view: Mirror, legs: readonly Leg[]): Chain & { readonly entry: EntryView | undefined } {
  const entry = view.etcd?.entries.get(legs[0]?.entry ?? "");
  const { outcome, isCancelled = false } = requestOf(view, legs) ?? {};
  const write = {
    legs,
    entry,
    isInVain: changedNothing(entry),
    wakesAnybody: wakesAnybody(view, legs, entry),
    isAwaited: outcome === "pending" && !isCancelled,
  };
  return { ...loggedWriteChain(view, write), entry };
}

/** A chain's entry, with what it means to the store. */
export const entryOf = ({ etcd }: Mirror, chain: Chain | null): EntryView | undefined =>
  etcd?.entries.get(chain?.entry?.id ?? "");

export function requestOf({ etcd }: Mirror, [first]: readonly Leg[]): RequestView | undefined {
  return first?.cause !== undefined && "call" in first.cause ? etcd?.requests.get(first.cause.call) : undefined;
}

/** The lease that a chain revokes. */
export function revokedLease(view: Mirror, legs: readonly Leg[]): string | undefined {
  const cause = legs[0]?.cause;
  return cause?.is === "expiry" ? cause.lease : /^revoke (\w+)$/.exec(requestOf(view, legs)?.label ?? "")?.[1];
}

/** The keys that a chain changes. Until its entry is applied, those that its request asks for. */
export function keysOf(view: Mirror, legs: readonly Leg[], entry: EntryView | undefined): readonly string[] {
  if (entry !== undefined && entry.keys.length > 0) return entry.keys;
  const key = requestOf(view, legs)?.target?.key;
  return key === undefined ? (view.etcd?.leases.get(revokedLease(view, legs) ?? "")?.keys ?? []) : [key];
}

function wakesAnybody(view: Mirror, legs: readonly Leg[], entry: EntryView | undefined): boolean {
  const { etcd } = view;
  if (etcd === null) return false;
  if (wakingLegs(legs).length > 0) return true;
  const hasBlockedCall =
    isDeletion(legs) && [...etcd.requests.values()].some((one) => isBlockingCall(one) && one.outcome === "pending");
  // A blocked call may wait for another key than this one, which shows only when no answer follows.
  if (entry !== undefined && isApplied(entry))
    return entry.isWatched || (entry.revision !== null && hasBlockedCall && !isQuiet(legs, view));
  const keys = keysOf(view, legs, entry);
  const watches = [...etcd.watches.values()].filter(({ state }) => state !== "cancelled");
  return hasBlockedCall || watches.some(({ target }) => keys.some((key) => watchCovers(target, key)));
}
