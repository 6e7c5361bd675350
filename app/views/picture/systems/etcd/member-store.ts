/** The view has one keyspace, the newest. A member's own store is read from its history, at that member's revision. */
import {
  type EtcdView,
  isDown,
  KEYS_SHOWN,
  type KeyView,
  type LeaseView,
  present,
  type ProcessId,
} from "../../../../../engine/index.ts";
import { memoized } from "../../../../shared/memoized.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { leaderId } from "../../../../shared/view/facts.ts";
import { isApplied } from "../../model/chain.ts";

export interface MemberStore {
  readonly member: ProcessId | undefined;
  readonly etcd: EtcdView;
  /** The history no longer reaches back to the member's revision. */
  readonly isIncomplete: boolean;
}

/** A paused or cut-off member may still act as the leader of a term that the others have left behind. */
export function latestLeader(view: Mirror): ProcessId | null {
  const id = leaderId(view);
  const term = (id && view.members.get(id)?.term) ?? Infinity;
  const isOutdated = [...view.members.values()].some((member) => member.term > term);
  return isOutdated ? view.status.leader : id;
}

/** The member with the newest store. Among several, the leader comes first, and then one that is up. */
export function defaultMember(view: Mirror): ProcessId | undefined {
  const leader = latestLeader(view);
  const revisionOf = (id: ProcessId): number => view.etcd?.members.get(id)?.revision ?? 0;
  const ranked = [...view.members.values()].toSorted(
    (a, b) =>
      revisionOf(b.id) - revisionOf(a.id) ||
      Number(b.id === leader) - Number(a.id === leader) ||
      b.applied - a.applied ||
      Number(isDown(a.liveness)) - Number(isDown(b.liveness)),
  );
  return ranked[0]?.id;
}

export function storeOn(view: Mirror, newest: EtcdView, member: ProcessId | undefined): MemberStore {
  if (member === undefined) return { member, etcd: newest, isIncomplete: false };
  const { revision = 1, compactRevision = -1 } = newest.members.get(member) ?? {};
  const isKnown = (change: { readonly revision: number }): boolean => change.revision <= revision;
  // A long run remembers hundreds of deleted keys, so only those that differ are copied.
  const all = Array.from(newest.keys.values(), (key) =>
    key.changes.every(isKnown) ? key : { ...key, changes: key.changes.filter(isKnown) },
  );
  const keys = all.filter(({ changes }) => changes.length > 0);
  const isCut = all.length >= KEYS_SHOWN || all.some(({ cut, changes }) => cut && changes.length === 0);
  return {
    member,
    etcd: {
      ...newest,
      revision,
      compactRevision,
      keys: byId(keys),
      leases: byId(leasesOn(view, newest, member, keys)),
    },
    isIncomplete: revision < newest.revision && (revision < newest.compactRevision || isCut),
  };
}

const byId = <Item extends { readonly id: string }>(items: readonly Item[]): Map<string, Item> =>
  new Map(items.map((item) => [item.id, item]));

/** A grant makes no revision, so leases are placed by their entries. Only the leader counts them down. */
function leasesOn(view: Mirror, etcd: EtcdView, member: ProcessId, keys: readonly KeyView[]): LeaseView[] {
  const applied = view.members.get(member)?.applied ?? 0;
  const isLeader = member === latestLeader(view);
  const done = [...etcd.entries.values()].filter(isApplied);
  const isBehind = done.some(({ index }) => index > applied);
  if (isLeader && !isBehind) return [...etcd.leases.values()];
  // A client may revoke a lease again after it has expired, so the first such entry is the one that counts.
  const lacks = (action: string, id: string): boolean =>
    (done.find((entry) => entry.action === action && entry.lease === id)?.index ?? 0) > applied;
  return [...etcd.leases.values()].flatMap((lease): LeaseView[] => {
    if (lacks("grant", lease.id)) return [];
    if (lease.endedAt !== null && !lacks("revoke", lease.id)) return [lease];
    const attached = keys.filter(({ changes }) => changes.at(-1)?.lease === lease.id).map(({ id }) => id);
    return [{ ...lease, keys: attached, state: "alive", endedAt: null, expiresAt: isLeader ? lease.expiresAt : null }];
  });
}

const storesIn = memoized((_view: Mirror) => new Map<ProcessId | undefined, MemberStore>());

/** Several parts of a picture ask for the same store, so it is kept with its view. */
export function storeOf(view: Mirror, member: ProcessId | undefined): MemberStore {
  const store = storesIn(view).get(member) ?? storeOn(view, present(view.etcd, "a run on etcd"), member);
  storesIn(view).set(member, store);
  return store;
}
