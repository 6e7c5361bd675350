/** Derives the facts for a lock run's headline. */
import {
  type LabView,
  type Micros,
  type ProcessId,
  type ResourceWrite,
  SECOND,
  updatesLost,
} from "../../../../engine/index.ts";
import { awaitsToken, isInWait, type LockVerdict, verdictOf, waitersOf } from "../../../shared/view/lock-facts.ts";
import type { Outage } from "./outage.ts";

export interface LockSummary {
  readonly verdict: LockVerdict;
  /** How many replicas the client with the key still waits for. It is not unaware of its key then. */
  readonly awaited: number;
  /** Nor is a holder that waits only for its fencing token. */
  readonly isTokenAwaited: boolean;
  readonly waiters: readonly ProcessId[];
  /** Every waiter has an entry in the servers' queue, rather than polling. */
  readonly areQueued: boolean;
  /** The last time that two clients both thought they held the lock. */
  readonly overlap: LabView["overlaps"][number] | null;
  /** How many clients thought so when that began. */
  readonly claimants: number;
  /** The number of lost updates, and of writes that the resource refused. */
  readonly lost: number;
  readonly refused: number;
  /** The client whose write first lost an update. */
  readonly staleWriter: ProcessId | null;
  readonly staleAt: Micros | null;
  /** For a counter: that write's value, and the client and value of the write that it replaced. */
  readonly overwritten: { readonly wrote: number; readonly client: ProcessId; readonly value: number } | null;
  /** The first write of a user's program that did not add one to the counter. */
  readonly miscount: { readonly client: ProcessId; readonly wrote: number; readonly before: number } | null;
  readonly lab: string;
  /** Why the servers can grant the lock to no client. */
  readonly outage?: Outage | null;
}

/** In a run without an end, damage leaves the headline after this long. */
const DAMAGE_SHOWN: Micros = 6 * SECOND;

/** @param incident a write that the user is looking at, however old it is */
export function summaryOf(lab: LabView, at: Micros, incident: ResourceWrite | null = null): LockSummary {
  const since = lab.isEndless ? at - DAMAGE_SHOWN : 0;
  const stale =
    incident?.fate === "stale"
      ? incident
      : lab.resource?.writes.find((write) => write.fate === "stale" && write.at >= since);
  const overlap = lab.overlaps.findLast(({ to }) => (to ?? at) >= since) ?? null;
  return {
    verdict: verdictOf(lab),
    awaited: lab.clients.some((one) => one.standing === "unaware" && isInWait(lab, one))
      ? (lab.replicasAwaited ?? 0)
      : 0,
    isTokenAwaited: lab.clients.some(awaitsToken),
    ...waitersOf(lab),
    overlap,
    // A new believer overlaps with each of the earlier ones.
    claimants: 1 + lab.overlaps.filter(({ event }) => event === overlap?.event).length,
    lost: !lab.resource || (lab.isEndless && stale === undefined) ? 0 : updatesLost(lab.resource),
    refused: lab.resource?.refused ?? 0,
    staleWriter: stale?.client ?? null,
    staleAt: stale?.at ?? null,
    overwritten: overwrittenBy(stale?.event, lab),
    miscount: miscountIn(lab),
    lab: lab.lab,
  };
}

function miscountIn({ resource }: LabView): LockSummary["miscount"] {
  const { client, count, miscount } = resource?.writes.find((write) => write.miscount) ?? {};
  return client && count && miscount ? { client, wrote: count.value, before: miscount.before } : null;
}

function overwrittenBy(event: number | undefined, { resource }: LabView): LockSummary["overwritten"] {
  const writes = resource?.writes.filter(({ fate }) => fate !== "refused") ?? [];
  const stale = writes.findIndex((write) => write.event === event);
  const [before, write] = [writes[stale - 1], writes[stale]];
  if (before?.count === undefined || write?.count === undefined) return null;
  return { wrote: write.count.value, client: before.client, value: before.count.value };
}
