/**
 * Tracks what each log entry means to the store, and how far it has come. Requests cannot serve for this: few are kept,
 * and a revocation after expiry has none.
 */
import { isEqual } from "../../../base/share.ts";
import type { EntryShown } from "../../../replica/events.ts";
import type { ProcessId } from "../../../sim/command.ts";
import type { TraceEvent } from "../../../sim/events.ts";
import { TrackedMap } from "../../../trace/tracked-map.ts";
import { LOG_WINDOW } from "../../../trace/view.ts";
import { leaseHex, NO_LEASE } from "../core/api/ids.ts";
import type { EtcdEvent } from "../core/events.ts";
import { keyText } from "../key-text.ts";
import { watchCovers, entryId, type EntryView, KEYS_SHOWN, ownerOfKey, type RequestView } from "../view.ts";
import type { KeyTracker } from "./keys.ts";
import type { LeaseTracker } from "./leases.ts";
import type { RequestTracker } from "./requests.ts";
import type { WatchTracker } from "./watches.ts";

export interface EntriesState {
  readonly entries: readonly EntryView[];
  readonly open: readonly (readonly [string, readonly ProcessId[]])[];
  readonly applied: { readonly term: number; readonly index: number };
  readonly toldEarly: number | null;
}

export const NO_ENTRIES: EntriesState = { entries: [], open: [], applied: { term: 0, index: 0 }, toldEarly: null };

interface Store {
  readonly keys: KeyTracker;
  readonly leases: LeaseTracker;
  readonly requests: RequestTracker;
  readonly watches: WatchTracker;
}

type Meaning = Pick<EntryView, "action" | "owner" | "lease" | "keys" | "isTxn" | "isExpiry">;

export class EntryTracker {
  readonly kept: TrackedMap<string, EntryView>;
  readonly #store: Store;
  /** The entries that no member has applied, each with the members whose log has it. */
  readonly #open: Map<string, readonly ProcessId[]>;
  /** The entries whose watchers have not been told, by revision. */
  readonly #untold = new Map<number | null, string>();
  /** A member tells its watchers of a revision just before it reports the entry as applied. */
  #toldEarly: number | null;
  #applied: EntriesState["applied"];

  constructor({ entries, open, applied, toldEarly }: EntriesState, store: Store) {
    this.kept = new TrackedMap(entries);
    this.#store = store;
    this.#open = new Map(open);
    this.#applied = applied;
    this.#toldEarly = toldEarly;
    for (const { id, stage, revision } of entries) if (stage === "applied") this.#untold.set(revision, id);
  }

  /** A deleted key's owner is read from the keyspace, so this tracker gets each event before the others. */
  add({ process, event }: TraceEvent): void {
    if (process === null) return event.type === "founded" ? this.#onClusterFounded() : undefined;
    switch (event.type) {
      case "entries-shown":
        return this.#onAppend(process, event.entries);
      case "entries-truncated":
        return this.#onTruncate(process, event.from);
      case "recovered":
        return this.#onRecover(process, event.entries);
      case "stable-advanced":
        return this.#onDurable(process, event.to);
      case "commit-advanced":
        return this.#onCommit(process, event.to);
      case "applied":
        return this.#onAppliedUpTo(process, event.to);
      case "etcd-applied":
        return this.#onApplied(process, event);
      case "etcd-watch-told":
        return this.#onWatchTold(event);
      default:
    }
  }

  #onAppend(member: ProcessId, entries: readonly EntryShown[]): void {
    for (const entry of entries) {
      const id = entryId(entry);
      // A follower that catches up appends entries that were applied long ago, and may have been dropped here.
      const isNew = entry.index > this.#applied.index || entry.term > this.#applied.term;
      if (isNew && this.kept.get(id) === undefined) this.#propose(entry);
      const holders = this.#open.get(id);
      if (holders?.includes(member) === false) this.#open.set(id, [...holders, member]);
    }
  }

  #onTruncate(member: ProcessId, from: number): void {
    for (const { id, index } of this.#heldBy(member, Infinity))
      if (index >= from) this.#open.set(id, this.#open.get(id)?.filter((other) => other !== member) ?? []);
  }

  /** A restarted member has only the entries that reached its disk. */
  #onRecover(member: ProcessId, entries: readonly EntryShown[]): void {
    this.#onTruncate(member, 0);
    this.#onAppend(member, entries);
    this.#onDurable(member, Infinity);
  }

  #onDurable(member: ProcessId, to: number): void {
    for (const entry of this.#heldBy(member, to))
      if (entry.stage === "proposed") this.kept.put({ ...entry, stage: "stored" });
  }

  #onCommit(member: ProcessId, to: number): void {
    const committed = this.#heldBy(member, to);
    if (committed.length === 0) return;
    for (const entry of committed) this.kept.put({ ...entry, stage: "committed" });
    const term = Math.max(...committed.map((entry) => entry.term));
    for (const id of this.#open.keys()) {
      const entry = this.kept.get(id);
      // Terms never decrease along a log, so an older term's entry cannot follow these either.
      if (entry === undefined || entry.stage === "committed" || (entry.index > to && entry.term >= term)) continue;
      this.#open.delete(id);
      this.kept.put({ ...entry, stage: "lost" });
    }
  }

  /** For the entries that the store does not report: no-ops and membership changes. */
  #onAppliedUpTo(member: ProcessId, to: number): void {
    for (const entry of this.#heldBy(member, to)) this.#close(entry);
  }

  #onApplied(member: ProcessId, event: EtcdEvent & { type: "etcd-applied" }): void {
    const { index, changes, granted, ended, compacted, revision } = event;
    const entry = this.#heldBy(member, index).find((one) => one.index === index);
    if (entry === undefined) return;
    const puts = changes.filter(({ tombstone }) => !tombstone);
    const deletes = changes.filter(({ tombstone }) => tombstone);
    const counts = (granted ?? ended ?? compacted) === null && {
      counts: { put: puts.length, deleted: deletes.length },
    };
    const first = puts[0] ?? deletes[0];
    if (first === undefined) return this.#close({ ...entry, ...counts });
    const keys = [puts, deletes].flatMap((some) => some.slice(0, KEYS_SHOWN).map(({ kv }) => keyText(kv.key)));
    const lease = first.kv.lease === NO_LEASE ? null : leaseHex(first.kv.lease);
    const meaning =
      ended !== null ? null : first.tombstone ? this.#deletion(keyText(first.kv.key)) : this.#put(lease, entry.client);
    const isWatched = this.#store.watches.kept
      .all()
      .some(({ state, target }) => state !== "cancelled" && keys.some((key) => watchCovers(target, key)));
    this.#untold.set(revision, entry.id);
    const asked = { action: entry.action, owner: entry.owner, lease: entry.lease, keys: entry.keys };
    const differs = meaning !== null && !isEqual(asked, { ...meaning, keys });
    this.#close({ ...entry, ...meaning, ...counts, ...(differs && { asked }), keys, revision, isWatched });
    if (this.#toldEarly === revision) this.#tell(revision);
    this.#toldEarly = null;
  }

  #onWatchTold({ events }: EtcdEvent & { type: "etcd-watch-told" }): void {
    for (const { revision } of events) {
      if (revision > this.#store.keys.revision) this.#toldEarly = revision;
      else this.#tell(revision);
    }
  }

  #tell(revision: number): void {
    const entry = this.kept.get(this.#untold.get(revision) ?? "");
    this.#untold.delete(revision);
    if (entry !== undefined) this.kept.put({ ...entry, stage: "told", isWatched: true });
  }

  #onClusterFounded(): void {
    this.kept.clear();
    this.#open.clear();
    this.#untold.clear();
    this.#applied = NO_ENTRIES.applied;
  }

  /** The lock and election services propose without naming the call, so the client is found only afterwards. */
  attribute(id: string, client: ProcessId): void {
    const entry = this.kept.get(id);
    if (entry?.client === null) this.kept.put({ ...entry, client, owner: entry.owner ?? client });
  }

  state(): EntriesState {
    return { entries: this.kept.all(), open: [...this.#open], applied: this.#applied, toldEarly: this.#toldEarly };
  }

  #propose(entry: EntryShown): void {
    const { term, index } = entry;
    const id = entryId(entry);
    const request = entry.request === null ? undefined : this.#store.requests.requestOf(entry.request);
    const client = request?.client ?? null;
    const meaning = this.#meaningOf(entry.label, client, request?.target);
    // A deposed leader that is cut off still appends to its own log.
    const stage = term < this.#applied.term ? "lost" : "proposed";
    this.kept.put({ id, term, index, client, ...meaning, revision: null, stage, isWatched: false });
    if (stage === "proposed") this.#open.set(id, []);
    this.kept.limit(LOG_WINDOW, (oldest) => {
      this.#open.delete(oldest.id);
      this.#untold.delete(oldest.revision);
    });
  }

  /** The trace has only an entry's label, which names a lease in full but shortens a key. */
  #meaningOf(label: string, client: ProcessId | null, target: RequestView["target"]): Meaning {
    if (label.startsWith("txn ")) {
      const write = (target?.action ?? label.slice("txn ".length)).startsWith("del") ? "del" : "put";
      return { ...this.#meaningOf(write, client, target), isTxn: true };
    }
    const [verb, operand = ""] = label.split(" ");
    const keys = target === undefined ? [] : [target.key];
    switch (verb) {
      case "grant":
        return { action: "grant", owner: client, lease: operand, keys };
      case "revoke": {
        const lease = this.#store.leases.kept.get(operand);
        const isExpiry = client === null && (lease?.state === "expiring" || lease?.state === "expired");
        const owner = lease?.grantedTo ?? null;
        return { action: "revoke", owner, lease: operand, keys: lease?.keys ?? [], ...(isExpiry && { isExpiry }) };
      }
      case "put":
        return { ...this.#put(target?.lease ?? null, client), keys };
      case "del":
        return { ...this.#deletion(target?.key ?? ""), keys };
      default:
        return { action: "other", owner: null, lease: null, keys };
    }
  }

  #put(lease: string | null, client: ProcessId | null): Omit<Meaning, "keys"> {
    return { action: "put", lease, owner: ownerOfKey({ lease, client }, this.#store.leases.kept) };
  }

  #deletion(key: string): Omit<Meaning, "keys"> {
    const last = this.#store.keys.kept.get(key)?.changes.findLast(({ type }) => type === "put");
    return { ...this.#put(last?.lease ?? null, last?.client ?? null), action: "delete" };
  }

  #close(entry: EntryView): void {
    const { id, term, index } = entry;
    this.#open.delete(id);
    this.kept.put({ ...entry, stage: "applied" });
    if (term > this.#applied.term || index > this.#applied.index) this.#applied = { term, index };
  }

  #heldBy(member: ProcessId, upTo: number): EntryView[] {
    const found: EntryView[] = [];
    for (const [id, holders] of this.#open) {
      const entry = this.kept.get(id);
      if (entry !== undefined && entry.index <= upTo && holders.includes(member)) found.push(entry);
    }
    return found;
  }
}
