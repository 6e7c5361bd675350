/** Calls a worker of `lockstep check`, one request at a time, under a watchdog. */
import { once } from "node:events";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { isSpent, newDeadline, Stalled, watch } from "./watchdog.ts";
import type { WorkerApi, WorkerData } from "./worker.ts";

export class Thread {
  readonly #worker: Worker;
  readonly #watchdog: NodeJS.Timeout;
  readonly #deadline = newDeadline();
  readonly #failed = new AbortController();

  constructor(assets: string) {
    this.#worker = new Worker(join(assets, "worker.mjs"), {
      workerData: { assets, deadline: this.#deadline } satisfies WorkerData,
      // Simulations allocate many short-lived objects.
      resourceLimits: { maxYoungGenerationSizeMb: 96 },
    });
    this.#worker.on("error", (error) => this.#failed.abort(error));
    this.#watchdog = watch(this.#worker, this.#deadline, (error) => this.#failed.abort(error));
  }

  async call<Name extends keyof WorkerApi>(
    name: Name,
    ...args: Parameters<WorkerApi[Name]>
  ): Promise<ReturnType<WorkerApi[Name]>> {
    const { signal } = this.#failed;
    this.#worker.postMessage([name, args]);
    try {
      const [result] = await once(this.#worker, "message", { signal });
      // The result must not depend on whether a poll came in time.
      if (isSpent(this.#deadline)) throw new Stalled();
      return result;
    } catch (error) {
      throw signal.reason ?? error;
    }
  }

  async stop(): Promise<void> {
    clearInterval(this.#watchdog);
    await this.#worker.terminate();
  }
}
