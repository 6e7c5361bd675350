/** The steps of a write or an expiry, from the request to the clients that it wakes. */
import { type EntryView, isBlockingCall, type Leg, type RequestView, watchCovers } from "../../../../engine/index.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import {
  type Chain,
  hasArrived,
  hasStopped,
  isCommitted,
  isQuiet,
  ofKind,
  type StepName,
  type StepState,
  stepsOf,
} from "./chain.ts";
import { changedNothing } from "./comparison.ts";
import { isApplied } from "./entry-text.ts";

export function writeChain(view: Mirror, legs: readonly Leg[]): Chain {
  const { at, etcd, memberIds } = view;
  const [first] = legs;
  const entry = etcd?.entries.get(first?.entry ?? "");
  const someArrived = (some: readonly Leg[]): boolean => some.some((leg) => hasArrived(leg, at));
  const progress: [StepName, boolean][] = [
    ["asks", entry !== undefined],
    ["copies", isCommitted(entry) || someArrived(ofKind(legs, "copy"))],
    ["commits", isCommitted(entry)],
    ["changes", entry !== undefined && isApplied(entry) && !changedNothing(entry)],
    ["wakes", someArrived(wakingLegs(legs))],
  ];
  const applies = ([name]: (typeof progress)[number]): boolean =>
    name === "copies" ? memberIds.length > 1 : name !== "wakes" || wakesAnybody(view, legs, entry);
  return {
    id: first?.id ?? 0,
    kind: first?.cause?.is === "expiry" ? "expiry" : "write",
    steps: stepsOf(progress.filter(applies), (name) => stateOf(name, view, legs, entry)),
    legs,
    entry,
  };
}

/** The watch events, and the answers to blocked calls. */
export function wakingLegs(legs: readonly Leg[]): Leg[] {
  return ofKind(legs, "notify", "unblock");
}

function stateOf(name: StepName, view: Mirror, legs: readonly Leg[], entry: EntryView | undefined): StepState {
  if (entry?.stage === "lost" || changedNothing(entry)) return "failed";
  const messages: Partial<Record<StepName, Leg[]>> = {
    asks: ofKind(legs, "ask", "forward").slice(-1),
    copies: ofKind(legs, "copy"),
    wakes: wakingLegs(legs),
  };
  const tried = messages[name] ?? [];
  const isStopped = tried.length > 0 && tried.every((leg) => hasStopped(leg, view.at));
  if (!isStopped && !isQuiet(legs, view)) return "now";
  if (name !== "asks") return "stuck";
  const why = tried[0]?.stop?.why;
  const { outcome, isCancelled = false } = requestOf(view, legs) ?? {};
  const isAwaited = why === undefined ? outcome === "pending" && !isCancelled : why !== "lost";
  return isAwaited ? "stuck" : "failed";
}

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

export function isDeletion([first]: readonly Leg[]): boolean {
  const cause = first?.cause;
  return cause?.is === "expiry" || (cause?.is === "write" && (cause.action === "delete" || cause.action === "revoke"));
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
