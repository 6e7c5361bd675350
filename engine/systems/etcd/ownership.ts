/**
 * The one definition of who owns an etcd key, and of how that ownership ends. Labs and external clients both use it.
 *
 * It follows the entry with the highest index that any member has applied. A request that failed, or a transaction
 * branch that was not taken, therefore has no effect on it.
 */
import type { RequestKey } from "../../replica/events.ts";
import type { AnyEvent } from "../../bus/events.ts";
import type { HoldEnding } from "../../trace/lab-view.ts";
import type { Bytes } from "./core/api/bytes.ts";
import { type LeaseId, NO_LEASE } from "./core/api/ids.ts";
import type { CallId, EtcdEvent } from "./core/events.ts";
import type { MvccChange } from "./core/mvcc/history.ts";

export interface OwnedKey<Client> {
  /** The client that put the key on its lease, or else the one that was granted the lease. Without a lease: the writer. */
  readonly owner: Client | null;
  readonly writer: Client | null;
  readonly created: number;
  readonly modified: number;
  readonly lease: LeaseId;
  readonly value: Bytes;
  /** A put removed its lease. The key keeps its owner and never expires. */
  readonly isStuck: boolean;
}

export interface OwnershipChange<Client> {
  readonly key: Bytes;
  readonly before: OwnedKey<Client> | null;
  readonly after: OwnedKey<Client> | null;
  /** Null if `before` is null or still has its owner. */
  readonly ending: HoldEnding | null;
  readonly by: Client | null;
}

export interface OwnershipUpdate<Client> {
  /** Null for an entry that a member proposed, and for a snapshot. */
  readonly call: CallId | null;
  readonly endsLease: boolean;
  /** The client that was granted the lease which the entry ends, if it is known. */
  readonly lessee?: Client | undefined;
  readonly revision: number;
  /** The changes to the keys that the scope follows. */
  readonly changes: readonly OwnershipChange<Client>[];
}

export interface OwnershipScope<Client> {
  /** Whether to start following this key. */
  follows(kv: MvccChange["kv"]): boolean;
  clientOf(call: CallId): Client | null;
  /** Whether a client may release another's keys, as a later command of the same script does. Default: never. */
  actsFor?(client: Client, owner: Client): boolean;
  /** Members run the Lock and Election services themselves, so the trace has no call for those entries. */
  serviceClient?(change: MvccChange): Client | null;
}

export interface OwnershipState<Client> {
  index: number;
  revision: number;
  keys: Map<Bytes, OwnedKey<Client>>;
  readonly proposals: Map<RequestKey, readonly [CallId, Client | null]>;
  readonly lessees: Map<LeaseId, Client>;
}

type EventOf<Type> = Extract<EtcdEvent, { readonly type: Type }>;

export class Ownership<Client> {
  readonly #scope: OwnershipScope<Client>;
  readonly #state: OwnershipState<Client>;

  constructor(scope: OwnershipScope<Client>, state?: OwnershipState<Client>) {
    this.#scope = scope;
    this.#state = copyOf(state);
  }

  get keys(): ReadonlyMap<Bytes, OwnedKey<Client>> {
    return this.#state.keys;
  }

  /** @returns null unless the event is the first application of an entry, or a snapshot that is ahead of all entries */
  add(event: AnyEvent): OwnershipUpdate<Client> | null {
    const state = this.#state;
    if (event.type === "etcd-applied") return event.index > state.index ? this.#apply(event) : null;
    if (event.type === "etcd-restored") return event.revision > state.revision ? this.#restore(event) : null;
    if (event.type === "etcd-proposed") state.proposals.set(event.key, [event.call, this.#scope.clientOf(event.call)]);
    if (event.type === "founded") [state.index, state.revision] = [0, 0];
    return null;
  }

  state(): OwnershipState<Client> {
    return copyOf(this.#state);
  }

  #apply({ key, index, revision, changes, granted, ended }: EventOf<"etcd-applied">): OwnershipUpdate<Client> {
    const state = this.#state;
    const [call = null, caller = null] = state.proposals.get(key) ?? [];
    const endsLease = ended !== null;
    [state.index, state.revision] = [index, revision];
    state.proposals.delete(key);
    if (granted !== null && caller !== null) state.lessees.set(granted.lease, caller);
    const lessee = endsLease ? state.lessees.get(ended) : undefined;
    if (endsLease) state.lessees.delete(ended);
    const followed = changes.flatMap((change): OwnershipChange<Client>[] => {
      const { tombstone, kv } = change;
      const before = state.keys.get(kv.key) ?? null;
      if (before === null && (tombstone || !this.#scope.follows(kv))) return [];
      const by = call !== null || endsLease ? caller : (this.#scope.serviceClient?.(change) ?? null);
      const after = tombstone ? null : this.#put(before, change, by);
      if (after === null) state.keys.delete(kv.key);
      else state.keys.set(kv.key, after);
      const ending = endingOf(before, after, by, endsLease);
      const isOwn = ending !== null && by !== null && before?.owner != null && this.#scope.actsFor?.(by, before.owner);
      return [{ key: kv.key, before, after, ending: isOwn === true ? "released" : ending, by }];
    });
    return { call, endsLease, lessee, revision, changes: followed };
  }

  #put(before: OwnedKey<Client> | null, { kv, main }: MvccChange, writer: Client | null): OwnedKey<Client> {
    const { lease, value, createRevision } = kv;
    const isStuck = lease === NO_LEASE && before !== null && (before.isStuck || before.lease !== NO_LEASE);
    const keepsOwner = before !== null && (isStuck || (lease !== NO_LEASE && lease === before.lease));
    const owner = keepsOwner ? before.owner : (writer ?? this.#state.lessees.get(lease) ?? null);
    return { owner, writer, created: createRevision || main, modified: main, lease, value, isStuck };
  }

  #restore({ revision, changes: history }: EventOf<"etcd-restored">): OwnershipUpdate<Client> {
    const old = this.#state.keys;
    const keys = new Map<Bytes, OwnedKey<Client>>();
    for (const change of history) {
      const { key } = change.kv;
      const known = old.get(key) ?? null;
      if (change.tombstone) keys.delete(key);
      else if (known !== null || this.#scope.follows(change.kv))
        keys.set(key, this.#put(known, change, known?.owner ?? null));
    }
    Object.assign(this.#state, { revision, keys });
    const changes = Array.from(new Set([...old.keys(), ...keys.keys()]), (key): OwnershipChange<Client> => {
      const [before = null, after = null] = [old.get(key), keys.get(key)];
      return { key, before, after, ending: after === null ? "forgotten" : null, by: null };
    });
    return { call: null, endsLease: false, revision, changes };
  }
}

/** The queue of a lock: the key with the lowest create revision holds it. */
export function byCreation(a: { readonly created: number }, b: { readonly created: number }): number {
  return a.created - b.created;
}

function endingOf<Client>(
  before: OwnedKey<Client> | null,
  after: OwnedKey<Client> | null,
  by: Client | null,
  endsLease: boolean,
): HoldEnding | null {
  if (before === null) return null;
  if (after !== null) return after.owner === before.owner ? null : "overwritten";
  // Without a client, the leader ended an expired lease, or the Lock service withdrew a waiter that gave up.
  if (by === null) return endsLease ? "expired" : "released";
  if (by === before.owner) return "released";
  return endsLease ? "revoked" : "deleted";
}

function copyOf<Client>(state: OwnershipState<Client> | undefined): OwnershipState<Client> {
  return {
    index: state?.index ?? 0,
    revision: state?.revision ?? 0,
    keys: new Map(state?.keys),
    proposals: new Map(state?.proposals),
    lessees: new Map(state?.lessees),
  };
}
