/** What the cards of a lock's keys say. */
import {
  type EntryView,
  type EtcdView,
  type KeyChange,
  type LeaseView,
  type Micros,
  ownerOfKey,
  type ProcessId,
  type QueuePlace,
  SECOND,
} from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { leaseLevel } from "../../../shared/draw/lease-level.ts";
import { keyName, namesakeOf, type Naming } from "./entry-text.ts";
import { STACK_MESSAGES } from "./messages.ts";

type Countdown = Pick<QueuePlace, "expiresAt" | "span">;

export interface LeaseModel {
  /** Null for a Kubernetes Lease, which is a value and not one of etcd's leases. */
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
  /** The revision that gave it its rank or its value, and the entry that made that revision. */
  readonly revision: number;
  readonly entry: number | undefined;
  readonly lease: LeaseModel | null;
}

/** One member's store. */
export interface KeyFacts {
  readonly keys: readonly (KeyChange & { readonly id: string })[];
  readonly leases: EtcdView["leases"];
  readonly entries: readonly EntryView[];
  /** The lock's queue in the newest store. Null if the keys are not a lock's. */
  readonly queue: readonly Pick<QueuePlace, "client" | "order" | "watches" | "remark" | "expiresAt" | "span">[] | null;
  readonly isBehind: boolean;
  readonly hasLeader: boolean;
}

export function storeFacts({ keys, leases, entries }: EtcdView): Pick<KeyFacts, "keys" | "leases" | "entries"> {
  const present = [...keys.values()].filter(({ changes }) => changes.at(-1)?.type === "put");
  const latest = present.flatMap(({ id, changes }) => changes.slice(-1).map((last) => ({ ...last, id })));
  return { keys: latest, leases, entries: [...entries.values()] };
}

/** Oldest first. */
export function keyModels(facts: KeyFacts, naming: Naming): KeyModel[] {
  const messages = STACK_MESSAGES[naming.lang];
  const { keys, leases, entries, queue, isBehind } = facts;
  const isInQueue = (id: string): boolean => id.startsWith(`${naming.lock}/`);
  const isObject = (id: string): boolean => id.startsWith("/registry/") && id.endsWith(`/${naming.lock}`);
  return keys
    .filter(({ id }) => queue === null || id === naming.lock || isInQueue(id) || isObject(id))
    .toSorted((a, b) => a.createRevision - b.createRevision)
    .map((key, i): KeyModel => {
      const { id, lease, createRevision } = key;
      const place = queue?.find(({ order }) => (isObject(id) ? !isBehind : order === createRevision));
      const isRanked = queue !== null && isInQueue(id);
      // A member that is behind may still have a former holder's key first. Its store then shows no holder.
      const isStillQueued = isBehind && isRanked && i > 0;
      const holds = place !== undefined && place === queue?.[0] && !isStillQueued;
      const owner = ownerOfKey(key, leases) ?? place?.client ?? null;
      const revision = isRanked ? createRevision : key.revision;
      const heldBy = holds && owner !== null ? messages.heldBy(naming.nameOf(owner)) : "";
      const ownLease = isObject(id) && place ? ({ id: null, countdown: place, status: "elsewhere" } as const) : null;
      return {
        id,
        name: keyName({ owner, lease, keys: [id] }, naming),
        owner,
        isOwners: namesakeOf({ owner, lease, keys: [id] }, naming) !== null,
        rank: isRanked ? (holds ? messages.holder : messages.place(i + 1)) : heldBy,
        value: queue === null ? key.value : null,
        holds,
        isOrphan: place?.remark === "orphaned",
        watches: place?.watches ?? null,
        revision,
        entry: entries.findLast((entry) => entry.revision === revision)?.index,
        lease: lease === null ? ownLease : leaseModel(lease, leases.get(lease), facts.hasLeader),
      };
    });
}

export function leaseModel(id: string, lease: LeaseView | undefined, hasLeader: boolean): LeaseModel {
  if (lease?.state === "expiring") return { id, countdown: null, status: "revoking" };
  const status = hasLeader ? "elsewhere" : "uncounted";
  if (lease === undefined || lease.expiresAt === null) return { id, countdown: null, status };
  return {
    id,
    countdown: { expiresAt: lease.expiresAt, span: lease.ttl * SECOND },
    status,
  };
}
