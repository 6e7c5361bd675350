/**
 * Software transactional memory: runs a function that reads and writes keys as one transaction, and retries it on
 * conflict (etcd client/v3/concurrency/stm.go).
 *
 * The function is synchronous and pure. When it reads a key that has not been fetched, it is aborted and later rerun
 * from the start, with earlier reads served from the read set. The state between steps is therefore just the read set
 * and the write set.
 *
 *     read     fetch the keys that the function asked for
 *     commit   one txn: if the read set is unchanged, apply the writes
 */
import { assert, unreachable } from "../../../../base/assert.ts";
import type { Bytes } from "../api/bytes.ts";
import { create } from "../api/proto.ts";
import { NO_LEASE, type LeaseId } from "../api/ids.ts";
import { Compare, type KeyValue, type RequestOp, type ResponseHeader, type TxnResponse } from "../api/messages.ts";
import { answerOf, call, deleteOp, putOp, rangeOp, type RoutineReply, txn, type RoutineTransition } from "./routine.ts";

/**
 * `serializable-snapshot`: reads see one revision, and the commit fails if a key that was read or written has changed.
 * `serializable`: reads see one revision, and the commit fails if a key that was read has changed. `repeatable-reads`:
 * the commit fails if a key that was read has changed. `read-committed`: no conflict detection.
 */
export type StmIsolation = "serializable-snapshot" | "serializable" | "repeatable-reads" | "read-committed";

/** The operations available to an STM function. */
export interface Stm {
  /** The value of the first key that exists, checking this transaction's writes first; empty if none exists. */
  get(...keys: readonly Bytes[]): Bytes;
  put(key: Bytes, value: Bytes, lease?: LeaseId): void;
  /** The key's mod revision; 0 if the key does not exist. */
  rev(key: Bytes): number;
  del(key: Bytes): void;
}

/** Must be deterministic. It throws `StmAbort` to end without committing. */
export type StmFunction = (stm: Stm) => void;

/** Thrown by an STM function to end the transaction without writing anything. */
export class StmAbort extends Error {
  override readonly name = "StmAbort";
}

/** A read-set entry: the key-value pair (null if missing) and the store revision at the time of the read. */
interface Read {
  readonly kv: KeyValue | null;
  readonly revision: number;
}

/** A write-set entry. `value` is null for a delete. */
interface Write {
  readonly value: Bytes | null;
  readonly lease: LeaseId;
}

type Reads = readonly (readonly [Bytes, Read])[];
type Writes = readonly (readonly [Bytes, Write])[];

export interface StmState {
  readonly isolation: StmIsolation;
  readonly at: "read" | "commit";
  /** This attempt's read set, in read order. */
  readonly reads: Reads;
  /** Values returned by a failed commit, used for the first read of each key in the next attempt. */
  readonly prefetched: Reads;
  /** The revision used for all later reads; 0 until it is pinned. */
  readonly pinned: number;
  /** The keys being fetched or committed. */
  readonly keys: readonly Bytes[];
  readonly writes: Writes;
  /** The number of attempts that failed with a conflict. */
  readonly conflicts: number;
}

export interface Committed {
  readonly header: ResponseHeader | null;
  readonly conflicts: number;
  /** False if the function aborted. */
  readonly committed: boolean;
}

type StmTransition = RoutineTransition<StmState, Committed>;

export function beginStm(isolation: StmIsolation, apply: StmFunction): StmTransition {
  const empty: StmState = {
    isolation,
    at: "read",
    reads: [],
    prefetched: [],
    pinned: 0,
    keys: [],
    writes: [],
    conflicts: 0,
  };
  return run(empty, apply);
}

export function stm(state: StmState, reply: RoutineReply, apply: StmFunction): StmTransition {
  if (reply.type === "error" || reply.type === "watch-ended")
    return { state, step: { type: "failed", error: reply.error } };
  assert(reply.type === "answer", "a call is answered");
  const answer = answerOf("KV/Txn", reply);
  switch (state.at) {
    case "read": {
      const fetched = readsIn(state.keys, answer);
      return run(
        { ...state, reads: [...state.reads, ...fetched], pinned: pin(state, fetched[0]?.[1].revision ?? 0) },
        apply,
      );
    }
    case "commit": {
      const { header, succeeded } = answer;
      const { conflicts, isolation } = state;
      if (succeeded) return { state, step: { type: "done", result: { header, conflicts, committed: true } } };
      const prefetched = isPinned(isolation) ? readsIn(state.keys, answer) : [];
      const again: StmState = { ...state, prefetched, reads: [], pinned: 0, keys: [], writes: [] };
      return run({ ...again, conflicts: conflicts + 1 }, apply);
    }
    default:
      return unreachable(state.at);
  }
}

/** Signals that the function needs these keys to be fetched. It is always caught within this module. */
class MissingKeys extends Error {
  readonly keys: readonly Bytes[];

  constructor(keys: readonly Bytes[]) {
    super("a key has not been read yet");
    this.keys = keys;
  }
}

/** One run of the STM function against the keys fetched so far. */
class Attempt implements Stm {
  readonly reads: Map<Bytes, Read>;
  readonly prefetched: Map<Bytes, Read>;
  readonly writes = new Map<Bytes, Write>();
  readonly #isolation: StmIsolation;
  pinned: number;

  constructor({ reads, prefetched, isolation, pinned }: StmState) {
    this.reads = new Map(reads);
    this.prefetched = new Map(prefetched);
    this.#isolation = isolation;
    this.pinned = pinned;
  }

  get(...keys: readonly Bytes[]): Bytes {
    for (const key of keys) {
      const write = this.writes.get(key);
      if (write !== undefined) return write.value ?? "";
    }
    for (const key of keys) this.#takePrefetched(key);
    return this.#read(keys)?.value ?? "";
  }

  put(key: Bytes, value: Bytes, lease: LeaseId = NO_LEASE): void {
    this.writes.set(key, { value, lease });
  }

  rev(key: Bytes): number {
    if (!this.writes.has(key)) this.#takePrefetched(key);
    return this.#read([key])?.modRevision ?? 0;
  }

  del(key: Bytes): void {
    this.writes.set(key, { value: null, lease: NO_LEASE });
  }

  /** Returns the first of the keys that exists. */
  #read(keys: readonly Bytes[]): KeyValue | null {
    const missing = keys.filter((key) => !this.reads.has(key));
    if (missing.length > 0) throw new MissingKeys(missing);
    for (const key of keys) {
      const kv = this.reads.get(key)?.kv ?? null;
      if (kv !== null) return kv;
    }
    return null;
  }

  #takePrefetched(key: Bytes): void {
    const known = this.prefetched.get(key);
    if (known === undefined) return;
    this.prefetched.delete(key);
    if (this.reads.size === 0 && isPinned(this.#isolation)) this.pinned = known.revision;
    this.reads.set(key, known);
  }
}

function run(state: StmState, apply: StmFunction): StmTransition {
  const attempt = new Attempt(state);
  let missing: readonly Bytes[] = [];
  try {
    apply(attempt);
  } catch (thrown) {
    if (thrown instanceof StmAbort) {
      const { conflicts } = state;
      return { state, step: { type: "done", result: { header: null, conflicts, committed: false } } };
    }
    if (!(thrown instanceof MissingKeys)) throw thrown;
    missing = thrown.keys;
  }
  const { pinned } = attempt;
  const known: StmState = {
    ...state,
    pinned,
    reads: [...attempt.reads],
    prefetched: [...attempt.prefetched],
    writes: [...attempt.writes],
  };
  if (missing.length === 0) return commit(known);
  // Any member may serve a pinned read, because the revision fixes the result. Weaker isolation levels always read
  // locally.
  const serializable = pinned !== 0 || !isPinned(state.isolation);
  const ops = missing.map((key) => rangeOp({ key, revision: pinned, serializable }));
  return { state: { ...known, at: "read", keys: missing }, step: call("KV/Txn", txn([], ops)) };
}

function commit(state: StmState): StmTransition {
  const keys = state.reads.map(([key]) => key);
  const body = txn(
    compares(state),
    state.writes.map(([key, write]) => writeOp(key, write)),
    isPinned(state.isolation) ? keys.map((key) => rangeOp({ key })) : [],
  );
  return { state: { ...state, at: "commit", keys }, step: call("KV/Txn", body) };
}

function compares({ isolation, reads, writes }: StmState): readonly Compare[] {
  if (isolation === "read-committed") return [];
  const unchanged = reads.map(([key, { kv }]) =>
    create(Compare, { result: "EQUAL", target: "MOD", key, modRevision: kv?.modRevision ?? 0 }),
  );
  if (isolation !== "serializable-snapshot") return unchanged;
  const first = reads.reduce((least, [, { revision }]) => Math.min(least, revision), Number.MAX_SAFE_INTEGER - 1);
  const unwritten = writes.map(([key]) =>
    create(Compare, { result: "LESS", target: "MOD", key, modRevision: first + 1 }),
  );
  return [...unchanged, ...unwritten];
}

function writeOp(key: Bytes, { value, lease }: Write): RequestOp {
  return value === null ? deleteOp({ key }) : putOp({ key, value, lease });
}

function readsIn(keys: readonly Bytes[], { header, responses }: TxnResponse): Reads {
  return keys.map((key, i) => {
    const range = responses[i]?.responseRange ?? null;
    return [key, { kv: range?.kvs[0] ?? null, revision: range?.header?.revision || (header?.revision ?? 0) }] as const;
  });
}

/** An attempt's first read pins the revision for later reads. */
function pin({ isolation, pinned, reads }: StmState, revision: number): number {
  return isPinned(isolation) && reads.length === 0 ? revision : pinned;
}

function isPinned(isolation: StmIsolation): boolean {
  return isolation === "serializable-snapshot" || isolation === "serializable";
}
