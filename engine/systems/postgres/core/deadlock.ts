/**
 * Deadlock detection. A session checks once per wait, after `deadlock_timeout`, and aborts itself if it is in a cycle
 * of the wait-for graph. A cycle that depends on queue order (a soft edge) is resolved by reordering the wait queue.
 */
import { error } from "./errors.ts";
import {
  blockersOf,
  grantWaiters,
  type Locks,
  locksConflict,
  firstBlockedWaiter,
  type PgLockRequest,
  type Pid,
  waitOf,
} from "./locks.ts";
import type { PgNotice } from "./protocol.ts";

type Edge = readonly [waiter: PgLockRequest, blocker: PgLockRequest];

/** Limits the queue reorderings to try, because the search is exponential. */
const MOVES_MAX = 4;

export function checkDeadlock(locks: Locks, pid: Pid): PgNotice | null {
  const cycle = cycleFrom(locks, pid);
  if (cycle === null) return null;
  const waiting = reorderQueues(locks, [pid], MOVES_MAX);
  if (waiting === null) return report(cycle);
  locks.waiting = waiting;
  grantWaiters(locks);
  return null;
}

/** Two sessions that share a lock and both try to upgrade it deadlock at once, without the timeout. */
export function immediateDeadlock(locks: Locks, request: PgLockRequest): PgNotice | null {
  const other = firstBlockedWaiter(locks, request);
  if (other === undefined || !locks.held.some((lock) => lock.pid === other.pid && locksConflict(lock, request)))
    return null;
  return report([
    [request, other],
    [other, request],
  ]);
}

function cycleFrom(locks: Locks, start: Pid, pid = start, seen = new Set<Pid>()): readonly Edge[] | null {
  const waiter = waitOf(locks, pid);
  if (waiter === undefined || seen.has(pid)) return null;
  seen.add(pid);
  for (const blocker of blockersOf(locks, waiter)) {
    const rest = blocker.pid === start ? [] : cycleFrom(locks, start, blocker.pid, seen);
    if (rest !== null) return [[waiter, blocker], ...rest];
  }
  return null;
}

/** Finds an order of the wait queues in which none of `concerned` is in a cycle. */
function reorderQueues(locks: Locks, concerned: readonly Pid[], moves: number): Locks["waiting"] | null {
  const cycle = concerned.map((pid) => cycleFrom(locks, pid)).find((found) => found !== null);
  if (cycle === undefined) return locks.waiting;
  for (const [waiter, blocker] of cycle.toReversed()) {
    const place = locks.waiting.indexOf(blocker);
    if (place < 0 || moves === 0) continue;
    const waiting = locks.waiting.filter((one) => one !== waiter).toSpliced(place, 0, waiter);
    const found = reorderQueues({ ...locks, waiting }, [...concerned, waiter.pid, blocker.pid], moves - 1);
    if (found !== null) return found;
  }
  return null;
}

function report(cycle: readonly Edge[]): PgNotice {
  const lines = cycle.map(
    ([{ pid, mode, tag }, blocker]) =>
      `Process ${pid} waits for ${mode}Lock on ${tag}; blocked by process ${blocker.pid}.`,
  );
  return error("40P01", "deadlock detected", { detail: lines.join("\n"), hint: "See server log for query details." });
}
