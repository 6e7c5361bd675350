/**
 * Limits the time that a program spends in built-in functions, whose steps QuickJS does not count. The limit is on the
 * processor time of the program's thread, so that waiting for a busy or suspended machine does not count.
 */
import type { Worker } from "node:worker_threads";
import { type Micros, MS, SECOND } from "../../../engine/base/units.ts";
import { STALL_SECONDS } from "../../../engine/labs/own/source.ts";

/** An ordinary turn takes under a millisecond, so only those that take this long count as stalls. */
const LONG_TURN: Micros = 250 * MS;
const POLL_MS = 250;
const NO_DEADLINE = BigInt(Number.MAX_SAFE_INTEGER);

/** Its one number is the thread's processor time at which the program is to be stopped. Both threads share it. */
export type Deadline = BigInt64Array;

export const newDeadline = (): Deadline => new BigInt64Array(new SharedArrayBuffer(8)).fill(NO_DEADLINE);

/** Between requests, only a spent budget has a deadline. */
export const isSpent = (deadline: Deadline): boolean => Atomics.load(deadline, 0) !== NO_DEADLINE;

const totalOf = ({ user, system }: NodeJS.CpuUsage): Micros => user + system;

export class Stalled extends Error {
  override message = `The program spent more than ${STALL_SECONDS} s of processor time in built-in functions.`;
}

/**
 * Runs in the worker. Each request needs a new budget, because the machine's load decides which thread gets a request.
 *
 * @returns the function to call as each turn of a guest begins and ends
 */
export function turnBudget(
  deadline: Deadline,
  usage: () => NodeJS.CpuUsage = () => process.threadCpuUsage(),
): (isRunning: boolean) => void {
  let left = STALL_SECONDS * SECOND;
  let startedAt = 0;
  return (isRunning) => {
    // A spent budget keeps its deadline, so that the main thread sees it.
    if (left < 0) return;
    const now = totalOf(usage());
    if (isRunning) startedAt = now;
    else if (now - startedAt >= LONG_TURN) left -= now - startedAt;
    Atomics.store(deadline, 0, isRunning || left < 0 ? BigInt(now + left) : NO_DEADLINE);
  };
}

/** Runs in the main thread. `cpuUsage` interrupts the worker, so it answers even during a loop in WebAssembly. */
export function watch(
  worker: Pick<Worker, "cpuUsage">,
  deadline: Deadline,
  onStall: (error: Stalled) => void,
): NodeJS.Timeout {
  return setInterval(() => {
    worker.cpuUsage().then(
      (usage) => totalOf(usage) > Atomics.load(deadline, 0) && onStall(new Stalled()),
      // The worker has not started yet, or has ended.
      () => undefined,
    );
  }, POLL_MS);
}
