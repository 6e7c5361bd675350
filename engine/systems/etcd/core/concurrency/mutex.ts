/**
 * A fair lock (etcd client/v3/concurrency/mutex.go; `releases.ts` lists the differences between releases). A session is
 * a lease that the client keeps alive. Each session creates a key under the lock's prefix, and the oldest key wins.
 *
 *     acquire   one txn: create or find the session's key, and get the oldest key
 *     wait      until all older keys are deleted (wait-deletes.ts)
 *     recheck   since 3.5: reread the session's key; if it is missing, the lease expired during the wait
 *     give-up   after an error or a failed TryLock: delete the session's key
 */
import { assert, unreachable } from "../../../../base/assert.ts";
import type { Bytes } from "../api/bytes.ts";
import type { EtcdError } from "../api/errors.ts";
import { leaseHex, type LeaseId } from "../api/ids.ts";
import {
  type Compare,
  DeleteRangeRequest,
  type KeyValue,
  RangeRequest,
  type ResponseHeader,
  type TxnRequest,
  type TxnResponse,
} from "../api/messages.ts";
import { create } from "../api/proto.ts";
import type { EtcdRules } from "../releases.ts";
import {
  answerOf,
  byCreate,
  call,
  createdAt,
  MUTEX_LOCKED,
  MUTEX_RELEASED,
  MUTEX_SESSION_EXPIRED,
  concurrencyError,
  putOp,
  rangeOp,
  type RoutineReply,
  type RoutineStep,
  type RoutineTransition,
  txn,
} from "./routine.ts";
import { beginWait, waitDeletes, type WaitState } from "./wait-deletes.ts";

/** The key prefix of a lock: `name/`. Each session has one key under it. */
export function lockPrefix(name: Bytes): Bytes {
  return `${name}/`;
}

export function lockKey(prefix: Bytes, lease: LeaseId): Bytes {
  return prefix + leaseHex(lease);
}

/** Creates the session's key if it is missing, and reads the oldest key under the prefix. */
export function mutexTxn(prefix: Bytes, lease: LeaseId): TxnRequest {
  const key = lockKey(prefix, lease);
  const owner = { ...rangeOp({}), requestRange: byCreate(prefix, "first") };
  return txn([createdAt(key, 0)], [putOp({ key, lease }), owner], [rangeOp({ key }), owner]);
}

export interface Acquired {
  /** The create revision of the session's key: its queue position, and the fencing token. */
  readonly ownRevision: number;
  /** The oldest key; null when there is none. */
  readonly owner: KeyValue | null;
  readonly owned: boolean;
  readonly header: ResponseHeader | null;
}

export function ownerOf({ header, succeeded, responses }: TxnResponse): Acquired {
  const found = responses[0]?.responseRange?.kvs[0]?.createRevision;
  const ownRevision = succeeded ? (header?.revision ?? 0) : (found ?? 0);
  const owner = responses[1]?.responseRange?.kvs[0] ?? null;
  return { ownRevision, owner, owned: owner === null || owner.createRevision === ownRevision, header };
}

/** A comparison that succeeds while the session owns the lock. Use it to guard writes. */
export function isOwner(key: Bytes, ownRevision: number): Compare {
  return createdAt(key, ownRevision);
}

export interface LockState {
  readonly prefix: Bytes;
  readonly key: Bytes;
  readonly readsOwn: boolean;
  /** TryLock: fail instead of waiting if the lock is held. */
  readonly tryOnly: boolean;
  readonly at: "acquire" | "wait" | "recheck" | "give-up";
  /** 0 until the first txn returns. */
  readonly ownRevision: number;
  /** The state of the wait for older keys; null in other phases. */
  readonly wait: WaitState | null;
  /** The reason for giving up. */
  readonly error: EtcdError | null;
}

export interface Locked {
  readonly key: Bytes;
  readonly ownRevision: number;
  readonly header: ResponseHeader | null;
}

type LockTransition = RoutineTransition<LockState, Locked>;

export function beginLock(
  name: Bytes,
  lease: LeaseId,
  { lockReadsOwnKey }: EtcdRules,
  tryOnly = false,
): LockTransition {
  const prefix = lockPrefix(name);
  const key = lockKey(prefix, lease);
  return {
    state: { prefix, key, readsOwn: lockReadsOwnKey, tryOnly, at: "acquire", ownRevision: 0, wait: null, error: null },
    step: call("KV/Txn", mutexTxn(prefix, lease)),
  };
}

export function lock(state: LockState, reply: RoutineReply): LockTransition {
  switch (state.at) {
    case "acquire":
      return onLockTxnReply(state, reply);
    case "wait": {
      assert(state.wait !== null, "a waiter knows what it waits for");
      const { state: wait, step } = waitDeletes(state.wait, reply);
      const next: LockState = { ...state, wait };
      if (step.type === "failed") return giveUp(next, step.error);
      if (step.type !== "done") return { state: next, step };
      if (!state.readsOwn) return { state: next, step: lockedStep(next, step.result) };
      const body = create(RangeRequest, { key: state.key });
      return { state: { ...next, at: "recheck", wait: null }, step: call("KV/Range", body) };
    }
    case "recheck": {
      if (reply.type === "error") return giveUp(state, reply.error);
      assert(reply.type === "answer", "a call is answered");
      const { kvs, header } = answerOf("KV/Range", reply);
      if (kvs.length === 0) return { state, step: { type: "failed", error: MUTEX_SESSION_EXPIRED } };
      return { state, step: lockedStep(state, header) };
    }
    case "give-up":
      return { state, step: { type: "failed", error: giveUpError(state, reply) } };
    default:
      return unreachable(state.at);
  }
}

/**
 * Models a cancelled context by deleting the session's key. Returns null if that is already in progress. As in etcd, a
 * txn in flight may still create the key afterwards.
 */
export function abandonLock(state: LockState, error: EtcdError): LockTransition | null {
  if (state.at === "give-up") return null;
  return state.at === "acquire" ? { state, step: { type: "failed", error } } : giveUp(state, error);
}

function onLockTxnReply(state: LockState, reply: RoutineReply): LockTransition {
  if (reply.type === "error") return { state, step: { type: "failed", error: reply.error } };
  assert(reply.type === "answer", "a call is answered");
  const { ownRevision, owned, header } = ownerOf(answerOf("KV/Txn", reply));
  const next: LockState = { ...state, ownRevision };
  if (owned) return { state: next, step: lockedStep(next, header) };
  if (state.tryOnly) return giveUp(next, MUTEX_LOCKED);
  const { state: wait, step } = beginWait(state.prefix, ownRevision - 1);
  return { state: { ...next, at: "wait", wait }, step: step as RoutineStep<Locked> };
}

function lockedStep({ key, ownRevision }: LockState, header: ResponseHeader | null): RoutineStep<Locked> {
  return { type: "done", result: { key, ownRevision, header } };
}

function giveUp(state: LockState, error: EtcdError): LockTransition {
  return { state: { ...state, at: "give-up", wait: null, error }, step: unlockCall(state.key) };
}

/** TryLock returns the error of a failed delete; Lock returns the reason it stopped waiting. */
function giveUpError(state: LockState, reply: RoutineReply): EtcdError {
  assert(state.error !== null, "there was a reason to give up");
  return state.tryOnly && reply.type === "error" ? reply.error : state.error;
}

/** Deletes the session's key. */
export function unlockCall(key: Bytes): RoutineStep<never> {
  return call("KV/DeleteRange", create(DeleteRangeRequest, { key }));
}

/** The error for an invalid Unlock, or null. Before 3.6, a second Unlock deletes a nonexistent key. */
export function unlockError(prefix: Bytes, key: Bytes | null, { secondUnlockRefused }: EtcdRules): EtcdError | null {
  if (!secondUnlockRefused) return null;
  if (key === null) return MUTEX_RELEASED;
  return key.startsWith(prefix) ? null : concurrencyError(`invalid key ${key}, it should have prefix ${prefix}`);
}

/** The placeholder key of a Mutex that has released its lock. */
export const RELEASED_KEY: Bytes = "\0";
