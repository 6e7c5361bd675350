import { once } from "node:events";
import { Worker } from "node:worker_threads";
import { expect, it, onTestFinished, vi } from "vitest";
import { SECOND } from "../../../engine/base/units.ts";
import { isSpent, newDeadline, Stalled, turnBudget, watch } from "./watchdog.ts";

/** A thread under the watchdog, whose processor time passes only when the test spends it. */
function watchedThread() {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const deadline = newDeadline();
  const usage = { user: 0, system: 0 };
  const onStall = vi.fn<() => void>();
  watch({ cpuUsage: async () => usage }, deadline, onStall);
  const spend = (seconds: number): void => void (usage.user += seconds * SECOND);
  let onTurn = turnBudget(deadline, () => usage);
  return {
    deadline,
    spend,
    beginRequest: () => void (onTurn = turnBudget(deadline, () => usage)),
    beginTurn: () => onTurn(true),
    turns(count: number, seconds: number): void {
      for (let i = 0; i < count; i++) {
        onTurn(true);
        spend(seconds);
        onTurn(false);
      }
    },
    async isStoppedAfterAMinute(): Promise<boolean> {
      await vi.advanceTimersByTimeAsync(60_000);
      return onStall.mock.calls.length > 0;
    },
  };
}

it("stops a turn after 10 s of processor time, however long it waits for the processor", async () => {
  const thread = watchedThread();
  thread.spend(100);
  thread.beginTurn();
  thread.spend(9);
  expect(await thread.isStoppedAfterAMinute()).toBe(false);
  thread.spend(2);
  expect(await thread.isStoppedAfterAMinute()).toBe(true);
});

it.each([
  [1_000, 0.125, false],
  [9, 1, false],
  [11, 1, true],
])(
  "%i turns of %f s, and the simulator's own time after them, stop a program: %s",
  async (count, seconds, isStopped) => {
    const thread = watchedThread();
    thread.turns(count, seconds);
    thread.spend(100);
    thread.turns(1, 0);
    expect([isSpent(thread.deadline), await thread.isStoppedAfterAMinute()]).toEqual([isStopped, isStopped]);
  },
);

it("does not add up the requests that a thread happens to get", async () => {
  const thread = watchedThread();
  thread.turns(9, 1);
  thread.beginRequest();
  thread.turns(9, 1);
  expect(await thread.isStoppedAfterAMinute()).toBe(false);
});

/** `(module (import "host" "enter" (func)) (func (call 0) (loop (br 0))) (start 1))` */
const ENDLESS_LOOP =
  "0061736d01000000010401600000020e0104686f737405656e7465720000030201000801010a0b010900100003400c000b0b";

it("stops a worker that is stuck in WebAssembly", async () => {
  const worker = new Worker(
    `const code = new WebAssembly.Module(Buffer.from("${ENDLESS_LOOP}", "hex"));
    new WebAssembly.Instance(code, { host: { enter: () => require("node:worker_threads").parentPort.postMessage(0) } });`,
    { eval: true },
  );
  onTestFinished(async () => {
    await worker.terminate();
  });
  await once(worker, "message");
  const promise = new Promise<Stalled>((resolve) => {
    const timer = watch(worker, newDeadline().fill(0n), resolve);
    onTestFinished(() => clearInterval(timer));
  });
  expect(await promise).toBeInstanceOf(Stalled);
});
