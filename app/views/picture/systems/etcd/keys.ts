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

type StoredKey = KeyChange & { readonly id: string };
type Place = Pick<QueuePlace, "client" | "order" | "watches" | "remark" | "expiresAt" | "span">;

/** One member's store. */
export interface KeyFacts {
  readonly keys: readonly StoredKey[];
  readonly leases: EtcdView["leases"];
  readonly entries: readonly EntryView[];
  /** The lock's queue in the newest store. Null if the keys are not a lock's. */
  readonly queue: readonly Place[] | null;
  readonly isBehind: boolean;
  readonly hasLeader: boolean;
}

export function storeFacts({ keys, leases, entries }: EtcdView): Pick<KeyFacts, "keys" | "leases" | "entries"> {
  const present = [...keys.values()].filter(({ changes }) => changes.at(-1)?.type === "put");
  const latest = present.flatMap(({ id, changes }) => changes.slice(-1).map((last) => ({ ...last, id })));
  return { keys: latest, leases, entries: [...entries.values()] };
}

/** The facts of a store that has a lock, of which only the lock's keys are shown. */
type LockFacts = KeyFacts & { readonly queue: readonly Place[] };

/** Oldest first. */
export function keyModels(facts: KeyFacts, naming: Naming): KeyModel[] {
  const { queue } = facts;
  const keys = facts.keys.toSorted((a, b) => a.createRevision - b.createRevision);
  if (queue === null) return keys.map((key) => ({ ...cardOf(key, key.revision, facts, naming), value: key.value }));
  const lock = { ...facts, queue };
  const isQueued = ({ id }: StoredKey): boolean => id.startsWith(`${naming.lock}/`);
  const isKubernetes = ({ id }: StoredKey): boolean => id.startsWith("/registry/") && id.endsWith(`/${naming.lock}`);
  return keys
    .filter((key) => key.id === naming.lock || isQueued(key) || isKubernetes(key))
    .map((key, position) => {
      if (isKubernetes(key)) return kubernetesLeaseCard(key, lock, naming);
      return isQueued(key)
        ? queuedCard(key, position, lock, naming)
        : singleCard(key, placeOf(key, lock), lock, naming);
    });
}

const placeOf = (key: StoredKey, { queue }: LockFacts): Place | undefined =>
  queue.find(({ order }) => order === key.createRevision);

/** One of the keys under the lock's prefix, which stand in line by their creation. */
function queuedCard(key: StoredKey, position: number, facts: LockFacts, naming: Naming): KeyModel {
  const messages = STACK_MESSAGES[naming.lang];
  const place = placeOf(key, facts);
  // A member that is behind may still have a former holder's key first. Its store then shows no holder.
  const isStillQueued = facts.isBehind && position > 0;
  const holds = place !== undefined && place === facts.queue[0] && !isStillQueued;
  const rank = holds ? messages.holder : messages.place(position + 1);
  return { ...cardOf(key, key.createRevision, facts, naming, place), holds, rank };
}

/** The only key of its lock. */
function singleCard(key: StoredKey, place: Place | undefined, facts: LockFacts, naming: Naming): KeyModel {
  const card = cardOf(key, key.revision, facts, naming, place);
  const holds = place !== undefined && place === facts.queue[0];
  const rank = holds && card.owner !== null ? STACK_MESSAGES[naming.lang].heldBy(naming.nameOf(card.owner)) : "";
  return { ...card, holds, rank };
}

/** A Lease object outlives its holders, so only the newest store tells whose it is. It has its own expiry. */
function kubernetesLeaseCard(key: StoredKey, facts: LockFacts, naming: Naming): KeyModel {
  const place = facts.isBehind ? undefined : facts.queue[0];
  const card = singleCard(key, place, facts, naming);
  if (card.lease !== null || place === undefined) return card;
  return { ...card, lease: { id: null, countdown: place, status: "elsewhere" } };
}

/** @param order the revision whose log entry the card is linked to */
function cardOf(key: StoredKey, order: number, facts: KeyFacts, naming: Naming, place?: Place): KeyModel {
  const { id, lease } = key;
  const owner = ownerOfKey(key, facts.leases) ?? place?.client ?? null;
  const subject = { owner, lease, keys: [id] };
  return {
    id,
    name: keyName(subject, naming),
    owner,
    isOwners: namesakeOf(subject, naming) !== null,
    rank: "",
    value: null,
    holds: false,
    isOrphan: place?.remark === "orphaned",
    watches: place?.watches ?? null,
    order,
    entry: facts.entries.findLast((entry) => entry.revision === order)?.index,
    lease: lease === null ? null : leaseModel(lease, facts.leases.get(lease), facts.hasLeader),
  };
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
