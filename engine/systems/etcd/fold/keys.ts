/** Tracks the keyspace and its history, as on the member with the highest applied index. */
import type { Micros } from "../../../base/units.ts";
import type { RequestKey } from "../../../replica/events.ts";
import type { ProcessId } from "../../../bus/command.ts";
import { TrackedMap } from "../../../trace/tracked-map.ts";
import { leaseHex, NO_LEASE } from "../core/api/ids.ts";
import type { MvccChange } from "../core/mvcc/history.ts";
import { keyText, shortText } from "../key-text.ts";
import {
  CHANGES_SHOWN,
  type KeyChange,
  KEYS_LISTED,
  KEYS_SEARCHED,
  KEYS_SHOWN,
  VALUE_KEPT,
  type KeyView,
  VALUE_SHOWN,
} from "../view.ts";

export interface KeysState {
  readonly applied: number;
  /** The request keys of the most recently applied entries, by log index. */
  readonly entries: readonly (readonly [number, RequestKey])[];
  readonly revision: number;
  readonly compactRevision: number;
  readonly keys: readonly KeyView[];
  /** The keys that were evicted from the view, oldest first. Absent if there are none. */
  readonly evicted?: readonly KeyView[];
}

export const NO_KEYS: KeysState = { applied: 0, entries: [], revision: 1, compactRevision: -1, keys: [] };

/** Only the tail of a log can be overwritten, so older entries need not be kept. */
const ENTRIES_KEPT = 1_000;

export class KeyTracker {
  readonly kept: TrackedMap<string, KeyView>;
  revision: number;
  compactRevision: number;
  /** The index of the last entry reflected in the keyspace. */
  #applied: number;
  readonly #entries: Map<number, RequestKey>;
  /** These keys are not sent to the page, but `search` finds them. */
  readonly #evicted: Map<string, KeyView>;
  /** Checkpoints share this list for as long as `#evicted` does not change. */
  #evictedList: readonly KeyView[] | null;

  constructor({ applied, entries, revision, compactRevision, keys, evicted = [] }: KeysState) {
    this.#evicted = new Map(evicted.map((key) => [key.id, key]));
    this.#evictedList = evicted;
    this.kept = new TrackedMap(keys);
    this.#applied = applied;
    this.#entries = new Map(entries);
    this.revision = revision;
    this.compactRevision = compactRevision;
  }

  /**
   * @returns `new` if no member has applied the entry before, `again` if one has, and `instead` if a different entry
   * was applied at this index. The last means that committed entries were lost, which takes a disabled safety rule.
   */
  advance(index: number, key: RequestKey, revision: number): "new" | "again" | "instead" {
    const isNew = index > this.#applied;
    const stood = this.#entries.get(index);
    // Entries older than the kept window are assumed to match.
    const isKept = stood !== undefined || (this.#entries.keys().next().value ?? index + 1) < index;
    if (!isNew && (!isKept || stood === key)) return "again";
    if (!isNew) for (const each of Array.from(this.#entries.keys())) if (each >= index) this.#entries.delete(each);
    this.#applied = index;
    this.#entries.set(index, key);
    const oldest = this.#entries.keys().next().value;
    if (oldest !== undefined && this.#entries.size > ENTRIES_KEPT) this.#entries.delete(oldest);
    this.revision = isNew ? Math.max(this.revision, revision) : revision;
    return isNew ? "new" : "instead";
  }

  /**
   * Discards all changes after a revision.
   * @returns the keys that changed, with the lease that each is now attached to
   */
  rewind(revision: number): readonly { readonly id: string; readonly lease: string | null }[] {
    const others: { readonly id: string; readonly lease: string | null }[] = [];
    for (const key of this.#all()) {
      const changes = key.changes.filter((change) => change.revision <= revision);
      if (changes.length === key.changes.length) continue;
      others.push({ id: key.id, lease: changes.at(-1)?.lease ?? null });
      this.#replace({ ...key, changes });
    }
    return others;
  }

  put(change: MvccChange, at: Micros, client: ProcessId | null): KeyChange {
    const id = keyText(change.kv.key);
    const before = this.kept.get(id) ?? this.#evicted.get(id);
    if (this.#evicted.delete(id)) this.#evictedList = null;
    const shown = changeView(change, at, client);
    const changes = [...(before?.changes ?? []), shown];
    const cut = (before?.cut ?? false) || changes.length > CHANGES_SHOWN;
    const text = shortText(change.kv.value, VALUE_KEPT);
    const whole = !change.tombstone && text !== shown.value && { whole: { revision: shown.revision, text } };
    this.kept.putLast({ id, changes: changes.slice(-CHANGES_SHOWN), cut, ...whole });
    this.kept.limit(KEYS_SHOWN, (key) => this.#evict(key));
    return shown;
  }

  /** See `KeyAt`. */
  at(id: string, revision: number): KeyChange | null | undefined {
    const key = this.kept.get(id) ?? this.#evicted.get(id);
    const change = key?.changes.findLast((one) => one.revision <= revision);
    if (change !== undefined) return change.type === "put" ? change : null;
    const mayBeDropped = key === undefined ? this.#evicted.size > KEYS_SEARCHED / 2 : key.cut;
    return mayBeDropped || revision < this.compactRevision ? undefined : null;
  }

  /** The evicted keys that contain `query`: an exact match first, and then the most recently changed. */
  search(query: string): KeyView[] {
    const exact = this.#evicted.get(query);
    const others = [...this.#evicted.values()].filter((key) => key !== exact && key.id.includes(query));
    return [...(exact === undefined ? [] : [exact]), ...others.reverse()].slice(
      0,
      query === "" ? KEYS_LISTED : KEYS_SHOWN,
    );
  }

  #evict(key: KeyView): void {
    this.#evicted.set(key.id, key);
    this.#evictedList = null;
    if (this.#evicted.size <= KEYS_SEARCHED) return;
    // Finding a Map's first entry slows down after many deletions, so the oldest are dropped in batches.
    for (const id of [...this.#evicted.keys()].slice(0, KEYS_SEARCHED / 10)) this.#evicted.delete(id);
  }

  #all(): KeyView[] {
    return [...this.#evicted.values(), ...this.kept.values()];
  }

  /** Updates a key in place, or removes it if it has no changes left. */
  #replace(key: KeyView): void {
    if (this.#evicted.has(key.id)) {
      this.#evictedList = null;
      if (key.changes.length === 0) this.#evicted.delete(key.id);
      else this.#evicted.set(key.id, key);
    } else if (key.changes.length === 0) this.kept.remove(key.id);
    else this.kept.put(key);
  }

  /** Drops each key's changes before its last one at or below the revision, and that one too if it is a delete. */
  compact(revision: number): void {
    this.compactRevision = Math.max(this.compactRevision, revision);
    for (const key of this.#all()) {
      const last = key.changes.findLastIndex((change) => change.revision <= revision);
      if (last < 0) continue;
      const from = key.changes[last]?.type === "delete" ? last + 1 : last;
      if (from > 0 || key.cut) this.#replace({ ...key, changes: key.changes.slice(from), cut: false });
    }
  }

  /** Resets the keyspace for a snapshot that is ahead of all applied entries. The snapshot's changes follow. */
  clear(revision: number, compactRevision: number): void {
    this.kept.clear();
    this.#evicted.clear();
    this.#evictedList = null;
    this.revision = revision;
    this.compactRevision = compactRevision;
  }

  /** Resets for a newly founded cluster, which has a new log. Any store that it starts with counts as newer. */
  onClusterFounded(): void {
    this.clear(0, -1);
    this.#applied = 0;
    this.#entries.clear();
  }

  state(): KeysState {
    const { revision, compactRevision } = this;
    this.#evictedList ??= [...this.#evicted.values()];
    return {
      applied: this.#applied,
      entries: [...this.#entries],
      revision,
      compactRevision,
      keys: this.kept.all(),
      ...(this.#evicted.size > 0 && { evicted: this.#evictedList }),
    };
  }
}

function changeView({ main, sub, tombstone, kv }: MvccChange, at: Micros, client: ProcessId | null): KeyChange {
  return {
    type: tombstone ? "delete" : "put",
    revision: main,
    sub,
    at,
    value: tombstone ? "" : shortText(kv.value, VALUE_SHOWN),
    version: tombstone ? 0 : kv.version,
    createRevision: tombstone ? 0 : kv.createRevision,
    lease: tombstone || kv.lease === NO_LEASE ? null : leaseHex(kv.lease),
    client,
  };
}
