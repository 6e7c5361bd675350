/** The cards of the keys in one member's store. */
import {
  type EntryView,
  type EtcdView,
  type KeyChange,
  type LeaseView,
  ownerOfKey,
  type QueuePlace,
  SECOND,
} from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { hasLock } from "../../../stage/lock/card-model.ts";
import type { KeyModel, LeaseModel } from "../../model/key-model.ts";
import { keyName, namesakeOf, type Naming } from "./entry-text.ts";
import { STACK_MESSAGES } from "../../model/messages.ts";
import { latestLeader } from "./member-store.ts";
import { namingOf } from "./naming.ts";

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
        order: revision,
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

/** @param store one member's store */
export function keyCardsOn(view: Mirror, store: EtcdView, lang: Lang): KeyModel[] {
  const { lab, etcd } = view;
  const facts = {
    ...storeFacts(store),
    queue: lab !== null && hasLock(lab) && !lab.isHolderUnknown ? lab.queue : null,
    isBehind: store.revision !== etcd?.revision,
    hasLeader: latestLeader(view) !== null,
  };
  return keyModels(facts, namingOf(view, lang));
}
