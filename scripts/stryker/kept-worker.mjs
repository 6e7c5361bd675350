/**
 * A Vitest pool that keeps its one thread between runs. Stryker makes a run for each mutant, and a new thread would
 * spend seconds on loading the engine for tests that take milliseconds.
 */
import { ThreadsPoolWorker } from "vitest/node";

class KeptWorker extends ThreadsPoolWorker {
  /** @type {Set<(message: unknown) => void>} */
  #listeners = new Set();
  /** @type {object | undefined} The current run's configuration, which selects its tests. */
  #config;

  /** @override */
  async start() {
    if (this.#config === undefined) await super.start();
  }

  /** @override */
  async stop() {
    for (const listener of this.#listeners) this.off("message", listener);
    this.#listeners.clear();
  }

  /** @override @type {ThreadsPoolWorker["on"]} */
  on(event, listener) {
    if (event !== "message") return;
    this.#listeners.add(listener);
    super.on(event, listener);
  }

  /** @override @type {ThreadsPoolWorker["send"]} */
  send(message) {
    if (message.type === "stop") return this.#reply("stopped");
    if (message.type === "run") Object.assign(message.context, { config: { ...this.#config, isolate: true } });
    if (message.type !== "start") return super.send(message);
    if (this.#config === undefined) super.send(message);
    else this.#reply("started");
    this.#config = message.context.config;
  }

  /** @param {string} type */
  #reply(type) {
    for (const listener of this.#listeners) listener({ type, __vitest_worker_response__: true });
  }
}

/** @type {KeptWorker | undefined} */
let worker;

/** @type {import("vitest/node").PoolRunnerInitializer} */
export const KEPT_POOL = { name: "kept", createPoolWorker: (options) => (worker ??= new KeptWorker(options)) };
