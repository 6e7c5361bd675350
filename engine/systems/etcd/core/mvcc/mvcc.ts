/**
 * The multi-version key-value store (etcd server/storage/mvcc).
 *
 * Each write transaction that changes something gets one main revision. The store only attaches keys to leases;
 * authorization, alarms and quotas are in `state.ts`.
 */
import { type AppendOnly, copyOf } from "../../../../base/append-only.ts";
import { assert } from "../../../../base/assert.ts";
import type { ByteReader } from "../../../../base/bytes.ts";
import type { NestedWriter } from "../../../../base/nested-writer.ts";
import type { Bytes } from "../api/bytes.ts";
import { type EtcdError, etcdError } from "../api/errors.ts";
import { type LeaseId, NO_LEASE } from "../api/ids.ts";
import { KeyValue, type RangeRequest, type RangeResponse } from "../api/messages.ts";
import { create } from "../api/proto.ts";
import type { EtcdRules } from "../releases.ts";
import { readChanges, writeChanges } from "./change-encoding.ts";
import { type GoShifts, SHIFTS_GO_1_19, SHIFTS_GO_1_21 } from "./go-sort.ts";
import { hashOf } from "./hash.ts";
import { type MvccChange, RevisionHistory } from "./history.ts";
import { KeyIndex } from "./key-index.ts";
import { select } from "./select.ts";
import { sharedChange } from "./shared-changes.ts";
import type { MvccKeyRange } from "./span.ts";

/** The keys attached to each lease. This is replicated state, which the store updates with each change. */
export interface LeaseBindings {
  has(lease: LeaseId): boolean;
  attach(lease: LeaseId, key: Bytes): void;
  detach(lease: LeaseId, key: Bytes): void;
}

/** The result of HashKV. */
export interface KeyValueHash {
  readonly hash: number;
  readonly compactRevision: number;
  readonly revision: number;
}

export interface MvccCheckpoint {
  readonly revision: number;
  readonly compactRevision: number;
  readonly size: StoreSize;
  /** The file's size in pages, including uncommitted changes. */
  readonly pages: number;
  readonly pending: number;
  readonly history: AppendOnly<MvccChange>;
  readonly hashes: readonly KeyValueHash[];
}

/**
 * The backend file's size in bytes, in whole bbolt pages. `inUse` holds data; the rest of `total` is free pages, which
 * only defragmentation releases. Both are as of the last commit, because the backend reads them when it begins its next
 * transaction (etcd server/storage/backend/backend.go, begin).
 */
export interface StoreSize {
  readonly total: number;
  readonly inUse: number;
}

const PAGE = 4_096;
/** Pages in an empty etcd database: meta pages, buckets and the consistent index. */
const EMPTY_PAGES = 5;
/** After this many pending changes, the backend commits without waiting for its interval. */
export const BATCH_LIMIT = 10_000;
/** bbolt's overhead per change, in bytes: the 17-byte backend key and the item header. */
const ITEM_BYTES = 17 + 16;

/** The number of compaction hashes retained. */
const HASHES_KEPT = 10;

/** An open write transaction. */
export interface WriteTxn {
  /** The changes so far, in order. */
  readonly changes: readonly MvccChange[];
}

export class Mvcc {
  readonly rules: EtcdRules;
  /** The sort parameters of the Go version that this etcd release was built with. */
  readonly #shifts: GoShifts;
  readonly #leases: LeaseBindings;
  readonly #index = new KeyIndex();
  readonly #history = new RevisionHistory();
  #revision = 1;
  #compactRevision = -1;
  #bytes = 0;
  #pages = EMPTY_PAGES;
  #committed: StoreSize = { total: EMPTY_PAGES * PAGE, inUse: EMPTY_PAGES * PAGE };
  /** The length of the history at the last commit. */
  #committedLength = 0;
  /** The HashKV results recorded at the most recent compactions. */
  #hashes: readonly KeyValueHash[] = [];
  /** The changes of the open transaction; null outside one. */
  #writing: MvccChange[] | null = null;

  constructor(rules: EtcdRules, leases: LeaseBindings) {
    this.rules = rules;
    this.#shifts = rules.sortsLikeGo121 ? SHIFTS_GO_1_21 : SHIFTS_GO_1_19;
    this.#leases = leases;
  }

  /** The revision of the last transaction that changed something; 1 for a fresh store. */
  get revision(): number {
    return this.#revision;
  }
  /** -1 before the first compaction. */
  get compactRevision(): number {
    return this.#compactRevision;
  }
  get keyCount(): number {
    return this.#index.size;
  }
  get changeCount(): number {
    return this.#history.length;
  }
  /** The backend's size as of the last commit. */
  get size(): StoreSize {
    return this.#committed;
  }
  /** The number of changes not yet committed to the backend. Reads see them, but `size` does not include them. */
  get pending(): number {
    return this.#history.length - this.#committedLength;
  }

  /** The revision that reads see. Inside a transaction that has written, it is that transaction's revision. */
  get #readRevision(): number {
    return this.#writing === null || this.#writing.length === 0 ? this.#revision : this.#revision + 1;
  }

  // ── reading ──

  /**
   * Executes a range request, leaving the header to the caller. `revision` is the current one, or the open
   * transaction's.
   */
  range(request: RangeRequest): { readonly revision: number; readonly response: RangeResponse } | EtcdError {
    const now = this.#readRevision;
    const at = request.revision <= 0 ? now : request.revision;
    if (at > now) return etcdError("FutureRev");
    if (at < this.#compactRevision) return etcdError("Compacted");
    const each = (found: (change: MvccChange) => void): void => this.#index.each(request, at, found);
    const response = select(request, each, this.#shifts);
    // Sorting by value needs the stored key-value pairs, so the index alone is not enough.
    if (!request.keysOnly || !this.rules.keysOnlyFromIndex || request.sortTarget === "VALUE")
      return { revision: now, response };
    return { revision: now, response: { ...response, kvs: response.kvs.map((kv) => ({ ...kv, lease: NO_LEASE })) } };
  }

  get(key: Bytes): KeyValue | null {
    return this.#index.get(key, this.#readRevision)?.kv ?? null;
  }

  /** Reads a key at a revision; null if the key did not exist or the revision is compacted. */
  getAt(key: Bytes, revision: number): KeyValue | null {
    return revision < this.#compactRevision ? null : (this.#index.get(key, revision)?.kv ?? null);
  }

  /** The live keys in a range, in key order. */
  live(span: MvccKeyRange): readonly KeyValue[] {
    const found: KeyValue[] = [];
    this.#index.each(span, this.#readRevision, ({ kv }) => found.push(kv));
    return found;
  }

  /** All changes with a main revision of at least `from`, in order. */
  changesFrom(from: number): readonly MvccChange[] {
    return this.#history.all.slice(this.#history.firstAt(from));
  }

  /** HashKV: hashes all changes up to a revision. 0 means the current revision; a negative one covers no changes. */
  hash(asked: number): KeyValueHash | EtcdError {
    const kept = this.#hashes.find(({ revision }) => revision === asked);
    if (kept !== undefined) return kept;
    const at = asked === 0 ? this.#revision : asked;
    if (at > this.#revision) return etcdError("FutureRev");
    const compacted = this.#compactRevision;
    if (asked > 0 && (at < compacted || (!this.rules.hashAtCompacted && at === compacted)))
      return etcdError("Compacted");
    return { hash: hashOf(this.#history.all, at, compacted, this.#index), compactRevision: compacted, revision: at };
  }

  // ── changing ──

  /** Runs a write transaction. Its changes have taken effect when this returns. */
  write<T>(transaction: (writing: WriteTxn) => T): { readonly result: T; readonly changes: readonly MvccChange[] } {
    assert(this.#writing === null, "one transaction at a time");
    const changes: MvccChange[] = [];
    this.#writing = changes;
    const result = transaction({ changes });
    this.#writing = null;
    if (changes.length > 0) this.#revision += 1;
    return { result, changes };
  }

  /** The revision to report in responses inside the open transaction. */
  get writingRevision(): number {
    return this.#readRevision;
  }

  put(key: Bytes, value: Bytes, lease: LeaseId): void {
    const before = this.get(key);
    const main = this.#revision + 1;
    const kv: KeyValue = {
      key,
      createRevision: before?.createRevision ?? main,
      modRevision: main,
      version: (before?.version ?? 0) + 1,
      value,
      lease,
    };
    if (before !== null && before.lease !== NO_LEASE) this.#leases.detach(before.lease, key);
    if (lease !== NO_LEASE) this.#leases.attach(lease, key);
    this.#add(sharedChange({ main, sub: this.#openChanges().length, tombstone: false, kv }));
  }

  /** Deletes the live keys in a range, in key order, and returns their previous values. */
  deleteRange(span: MvccKeyRange): readonly KeyValue[] {
    const gone = this.live(span);
    const main = this.#revision + 1;
    for (const { key, lease } of gone) {
      if (lease !== NO_LEASE) this.#leases.detach(lease, key);
      this.#add({
        main,
        sub: this.#openChanges().length,
        tombstone: true,
        kv: create(KeyValue, { key, modRevision: main }),
      });
    }
    return gone;
  }

  /** Makes revisions below `at` unreadable, and drops the changes that only they could see. */
  compact(at: number): EtcdError | null {
    if (at <= this.#compactRevision) return etcdError("Compacted");
    if (at > this.#revision) return etcdError("FutureRev");
    if (this.rules.hashOfCompactionKept) this.#keepHash(at);
    this.#compactRevision = at;
    const dropped = this.#index.compact(at, this.rules.tombstoneAtCompactedKept);
    if (dropped.size > 0) this.#history.replace(this.#history.all.filter((change) => !dropped.has(change)));
    for (const change of dropped) this.#bytes -= bytesOf(change);
    this.commit();
    return null;
  }

  /** Advances the revision and compacts up to it, for a restore with `--bump-revision --mark-compacted`. */
  skip(revisions: number): void {
    this.#revision += revisions;
    this.compact(this.#revision);
  }

  /** Drops the compaction hashes, which etcd keeps only in memory. */
  forgetHashes(): void {
    this.#hashes = [];
  }

  /** Shrinks the file to the pages in use. */
  defragment(): void {
    this.#pages = this.#usedPages();
    this.commit();
  }

  /** Commits the pending changes, which updates the reported size. The owner decides when. */
  commit(): void {
    this.#committed = { total: this.#pages * PAGE, inUse: this.#usedPages() * PAGE };
    this.#committedLength = this.#history.length;
  }

  // ── state ──

  /** Serializes the store. The result is identical on all members that have applied the same entries. */
  snapshot(out: NestedWriter): void {
    out.varint(this.#revision);
    out.varint(this.#compactRevision + 1);
    writeChanges(this.#history.all, out);
  }

  restore(reader: ByteReader): void {
    const revision = reader.varint();
    const compactRevision = reader.varint() - 1;
    const changes = readChanges(reader);
    this.#load(revision, compactRevision, changes);
    this.#pages = this.#usedPages();
    this.commit();
  }

  checkpoint(): MvccCheckpoint {
    return {
      revision: this.#revision,
      compactRevision: this.#compactRevision,
      size: this.#committed,
      pages: this.#pages,
      pending: this.pending,
      history: this.#history.checkpoint(),
      hashes: this.#hashes,
    };
  }

  resume({ revision, compactRevision, size, pages, pending, history, hashes }: MvccCheckpoint): void {
    this.#load(revision, compactRevision, copyOf(history));
    this.#pages = pages;
    this.#committed = size;
    this.#committedLength = this.#history.length - pending;
    this.#hashes = hashes;
  }

  #load(revision: number, compactRevision: number, changes: MvccChange[]): void {
    this.#revision = revision;
    this.#compactRevision = compactRevision;
    this.#history.replace(changes);
    this.#index.clear();
    this.#bytes = 0;
    for (const change of changes) {
      this.#index.add(change);
      this.#bytes += bytesOf(change);
    }
  }

  /** Records the hash just before a compaction at `at`. */
  #keepHash(at: number): void {
    const compactRevision = this.#compactRevision;
    const hash = hashOf(this.#history.all, at, compactRevision, this.#index);
    this.#hashes = [...this.#hashes, { hash, compactRevision, revision: at }].slice(-HASHES_KEPT);
  }

  #openChanges(): MvccChange[] {
    assert(this.#writing !== null, "keys change in a transaction");
    return this.#writing;
  }

  #add(change: MvccChange): void {
    this.#openChanges().push(change);
    this.#history.append(change);
    this.#index.add(change);
    this.#bytes += bytesOf(change);
    this.#pages = Math.max(this.#pages, this.#usedPages());
  }

  #usedPages(): number {
    return EMPTY_PAGES + Math.ceil(this.#bytes / PAGE);
  }
}

function bytesOf({ kv }: MvccChange): number {
  return ITEM_BYTES + kv.key.length + kv.value.length + 12;
}
