/** What the card of a key says, in any system. */
import { type Micros, type ProcessId, type QueuePlace, SECOND } from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { leaseLevel } from "../../../shared/draw/lease-level.ts";
import { STACK_MESSAGES } from "./messages.ts";

type Countdown = Pick<QueuePlace, "expiresAt" | "span">;

/** What makes a key expire: a lease, a session or a TTL. */
export interface LeaseModel {
  /** Null if the expiry is a part of the key itself. */
  readonly id: string | null;
  /** Null while this member does not count it down. `status` then gives the reason. */
  readonly countdown: Countdown | null;
  readonly status: "revoking" | "uncounted" | "elsewhere";
}

/** A lease's remaining time as text, and as a fraction. The fraction is null while nobody counts it down. */
export function leaseText(lease: LeaseModel | null, at: Micros, lang: Lang, isShort: boolean): [string, number | null] {
  const messages = STACK_MESSAGES[lang];
  if (lease === null) return [messages.noLease, null];
  const { countdown, status } = lease;
  if (countdown?.expiresAt == null) return [(isShort ? messages.shortLeases : messages.leases)[status], null];
  return [messages.left((Math.max(0, countdown.expiresAt - at) / SECOND).toFixed(1)), leaseLevel(countdown, at)];
}

/** The part of its lease that a key has left. A lease that nobody counts down is full, unless it has expired. */
export function levelOf(lease: LeaseModel | null, at: Micros): number {
  return lease?.status === "revoking" ? 0 : leaseLevel(lease?.countdown ?? undefined, at);
}

export interface KeyModel {
  readonly id: string;
  readonly name: string;
  readonly owner: ProcessId | null;
  /** Its own name was generated, so it is called after its owner. */
  readonly isOwners: boolean;
  /** A lock's key shows its rank, and any other key its value. */
  readonly rank: string;
  readonly value: string | null;
  readonly holds: boolean;
  /** Its owner no longer uses it, so it blocks the queue until its lease expires. */
  readonly isOrphan: boolean;
  /** The key that its owner watches. */
  readonly watches: string | null;
  /** The number that the store gave it, such as a revision. A queue is sorted by it. */
  readonly order: number;
  /** The index of the entry or write that made it. */
  readonly entry: number | undefined;
  readonly lease: LeaseModel | null;
}
