/** Calls a worker of `lockstep check`, one request at a time, under a watchdog. */
import { once } from "node:events";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { STALL_SECONDS } from "../../../engine/labs/own/source.ts";
import type { WorkerApi, WorkerData } from "./worker.ts";

/** An ordinary turn takes under a millisecond, so only those that outlast a poll count as stalls. */
const POLL_MS = 250;

/** A built-in function, whose steps QuickJS does not count, has run for too long. */
export class Stalled extends Error {}

export class Thread {
  readonly #worker: Worker;
  readonly #watchdog: NodeJS.Timeout;
  readonly #failed = new AbortController();

  constructor(assets: string) {
    const turns = new Int32Array(new SharedArrayBuffer(4));
    this.#worker = new Worker(join(assets, "worker.mjs"), {
      workerData: { assets, turns } satisfies WorkerData,
      // Simulations allocate many short-lived objects.
      resourceLimits: { maxYoungGenerationSizeMb: 96 },
    });
    this.#worker.on("error", (error) => this.#failed.abort(error));
    let [last, stalls] = [0, 0];
    // It counts polls instead of reading a clock, so that a suspended machine does not trip it.
    this.#watchdog = setInterval(() => {
      const turn = Atomics.load(turns, 0);
      if (turn === last && turn % 2 === 1) stalls += 1;
      last = turn;
      if (stalls * POLL_MS >= STALL_SECONDS * 1_000) this.#failed.abort(new Stalled());
    }, POLL_MS);
  }

  async call<Name extends keyof WorkerApi>(
    name: Name,
    ...args: Parameters<WorkerApi[Name]>
  ): Promise<ReturnType<WorkerApi[Name]>> {
    const { signal } = this.#failed;
    this.#worker.postMessage([name, args]);
    try {
      return (await once(this.#worker, "message", { signal }))[0];
    } catch (error) {
      throw signal.reason ?? error;
    }
  }

  async stop(): Promise<void> {
    clearInterval(this.#watchdog);
    await this.#worker.terminate();
  }
}
