/**
 * Tracks what each log entry means to the store, and how far it has come. Requests cannot serve for this: few are kept,
 * and a revocation after expiry has none.
 */
import { isEqual } from "../../../base/share.ts";
import type { EntryShown } from "../../../replica/events.ts";
import type { ProcessId } from "../../../bus/command.ts";
import type { TraceEvent } from "../../../bus/events.ts";
import { TrackedMap } from "../../../trace/tracked-map.ts";
import { type EntryPlace, EntryStages, NO_STAGES, type StagesState } from "../../contract/stack/entry-stages.ts";
import { leaseHex, NO_LEASE } from "../core/api/ids.ts";
import type { EtcdEvent } from "../core/events.ts";
import { keyText } from "../key-text.ts";
import { watchCovers, type EntryView, KEYS_SHOWN, ownerOfKey, type RequestView } from "../view.ts";
import type { KeyTracker } from "./keys.ts";
import type { LeaseTracker } from "./leases.ts";
import type { RequestTracker } from "./requests.ts";
import type { WatchTracker } from "./watches.ts";

export interface EntriesState extends StagesState<EntryView> {
  readonly toldEarly: number | null;
}

export const NO_ENTRIES: EntriesState = { ...NO_STAGES, toldEarly: null };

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
  readonly #stages: EntryStages<EntryView>;
  /** The entries whose watchers have not been told, by revision. */
  readonly #untold = new Map<number | null, string>();
  /** A member tells its watchers of a revision just before it reports the entry as applied. */
  #toldEarly: number | null;

  constructor({ toldEarly, ...stages }: EntriesState, store: Store) {
    this.#stages = new EntryStages(
      stages,
      (shown, place) => this.#describe(shown, place),
      ({ revision }) => this.#untold.delete(revision),
    );
    this.kept = this.#stages.kept;
    this.#store = store;
    this.#toldEarly = toldEarly;
    for (const { id, stage, revision } of stages.entries) if (stage === "applied") this.#untold.set(revision, id);
  }

  /** A deleted key's owner is read from the keyspace, so this tracker gets each event before the others. */
  add({ process, event }: TraceEvent): void {
    if (process === null) return event.type === "founded" ? this.#onClusterFounded() : undefined;
    switch (event.type) {
      case "etcd-applied":
        return this.#onApplied(process, event);
      case "etcd-watch-told":
        return this.#onWatchTold(event);
      default:
        return this.#stages.add(process, event);
    }
  }

  #onApplied(member: ProcessId, event: EtcdEvent & { type: "etcd-applied" }): void {
    const { index, changes, granted, ended, compacted, revision } = event;
    const entry = this.#stages.unapplied(member, index);
    if (entry === undefined) return;
    const puts = changes.filter(({ tombstone }) => !tombstone);
    const deletes = changes.filter(({ tombstone }) => tombstone);
    const counts = (granted ?? ended ?? compacted) === null && {
      counts: { put: puts.length, deleted: deletes.length },
    };
    const first = puts[0] ?? deletes[0];
    if (first === undefined) return this.#stages.close({ ...entry, ...counts });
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
    this.#stages.close({ ...entry, ...meaning, ...counts, ...(differs && { asked }), keys, revision, isWatched });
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
    this.#stages.clear();
    this.#untold.clear();
  }

  /** The lock and election services propose without naming the call, so the client is found only afterwards. */
  attribute(id: string, client: ProcessId): void {
    const entry = this.kept.get(id);
    if (entry?.client === null) this.kept.put({ ...entry, client, owner: entry.owner ?? client });
  }

  state(): EntriesState {
    return { ...this.#stages.state(), toldEarly: this.#toldEarly };
  }

  #describe(entry: EntryShown, place: EntryPlace): EntryView {
    const request = entry.request === null ? undefined : this.#store.requests.requestOf(entry.request);
    const client = request?.client ?? null;
    const meaning = this.#meaningOf(entry.label, client, request?.target);
    return { ...place, client, ...meaning, revision: null, isWatched: false };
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
}
