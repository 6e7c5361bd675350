/**
 * The lock manager: relation, tuple, transaction ID and advisory locks. Locks are in memory only, so they survive no
 * restart and reach no replica. A session never conflicts with itself.
 */
import { conflicts, type LockMode } from "./modes.ts";

export type Pid = number;

export interface PgLockRequest {
  readonly kind: "relation" | "tuple" | "transactionid" | "advisory";
  /** The locked object, as named in a deadlock report: `transaction 731`. */
  readonly tag: string;
  readonly mode: LockMode;
  readonly pid: Pid;
  /** `instant`: waits until the lock could be granted, without keeping it. */
  readonly scope: "session" | "transaction" | "instant";
  /** The application_name at the time of the request. With a pool, the session may since have changed clients. */
  readonly by: string;
}

export interface Locks {
  /** One entry per acquisition, so a lock that is taken twice appears twice. */
  held: PgLockRequest[];
  /** The wait queues of all locks in one list. Requests for the same lock are in queue order. */
  waiting: readonly PgLockRequest[];
}

export function locksConflict(a: PgLockRequest, b: PgLockRequest): boolean {
  return a.pid !== b.pid && a.tag === b.tag && conflicts(a.mode, b.mode);
}

export function holds({ held }: Locks, { pid, tag, mode }: PgLockRequest): boolean {
  return held.some((one) => one.pid === pid && one.tag === tag && one.mode === mode);
}

/** The first waiter that conflicts with a lock the requester already holds. The requester is queued ahead of it. */
export function firstBlockedWaiter({ held, waiting }: Locks, { pid, tag }: PgLockRequest): PgLockRequest | undefined {
  return waiting.find(
    (waiter) => waiter.tag === tag && held.some((own) => own.pid === pid && locksConflict(own, waiter)),
  );
}

function queueIndexFor(locks: Locks, request: PgLockRequest): number {
  const behind = firstBlockedWaiter(locks, request);
  return behind === undefined ? locks.waiting.length : locks.waiting.indexOf(behind);
}

export function tryLock(locks: Locks, request: PgLockRequest): boolean {
  return grant(locks, request, holds(locks, request) ? [] : locks.waiting.slice(0, queueIndexFor(locks, request)));
}

function grant({ held }: Locks, request: PgLockRequest, ahead: readonly PgLockRequest[]): boolean {
  const isInTheWay = (other: PgLockRequest): boolean => locksConflict(other, request);
  if (ahead.some(isInTheWay) || held.some(isInTheWay)) return false;
  if (request.scope !== "instant") held.push(request);
  return true;
}

export function enqueue(locks: Locks, request: PgLockRequest): void {
  locks.waiting = locks.waiting.toSpliced(queueIndexFor(locks, request), 0, request);
}

/** Releases the matching locks of one session, and removes it from any wait queue. */
export function release(locks: Locks, pid: Pid, which: (lock: PgLockRequest) => boolean): void {
  locks.held = locks.held.filter((lock) => lock.pid !== pid || !which(lock));
  locks.waiting = locks.waiting.filter((waiter) => waiter.pid !== pid);
  grantWaiters(locks);
}

export function grantWaiters(locks: Locks): void {
  const still: PgLockRequest[] = [];
  for (const waiter of locks.waiting) if (!grant(locks, waiter, still)) still.push(waiter);
  locks.waiting = still;
}

export function waitOf({ waiting }: Locks, pid: Pid): PgLockRequest | undefined {
  return waiting.find((waiter) => waiter.pid === pid);
}

/** Returns the requests that block a waiter: conflicting holders, then conflicting waiters ahead of it in the queue. */
export function blockersOf({ held, waiting }: Locks, waiter: PgLockRequest): readonly PgLockRequest[] {
  return [...held, ...waiting.slice(0, waiting.indexOf(waiter))].filter((other) => locksConflict(other, waiter));
}

/** The OIDs of the only database and of its first table. */
export const DATABASE = 5;
export const FIRST_OID = 16_384;

/** Builds an advisory lock's tag. A 64-bit key and a pair of 32-bit keys never name the same lock. */
export function advisoryTag([first = 0n, second]: readonly bigint[]): string {
  const parts = second === undefined ? [first >> 32n, first, 1n] : [first, second, 2n];
  return `advisory lock [${DATABASE},${parts.map((part) => BigInt.asUintN(32, part)).join(",")}]`;
}
