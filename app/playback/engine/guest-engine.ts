/** The worker that runs users' programs, and its watchdog. It never falls back to the main thread, which one could freeze. */
import { wrap } from "comlink";
import { type Library, STALL_SECONDS, STALLED } from "../../../engine/index.ts";
import type { GuestApi } from "../../../engine/worker/guest-api.ts";
import { startCoordinatorWorker } from "../../../engine/worker/start.ts";
import { bytesOf } from "../../shared/base64.ts";
import { EngineFailure } from "./engine.ts";

const LIBRARIES: Readonly<Record<Library, () => Promise<{ readonly default: string }>>> = {
  etcd3: () => import("virtual:guest-library-etcd3"),
  ioredis: () => import("virtual:guest-library-ioredis"),
  pg: () => import("virtual:guest-library-pg"),
  redis: () => import("virtual:guest-library-redis"),
  redlock4: () => import("virtual:guest-library-redlock4"),
  "redis-semaphore": () => import("virtual:guest-library-redis-semaphore"),
  redlock: () => import("virtual:guest-library-redlock"),
};

type Api = GuestApi & Readonly<Record<string, (...args: unknown[]) => Promise<unknown>>>;

export class GuestEngine {
  isReady = false;
  readonly #program: string;
  #worker: Worker | undefined;
  #api: Api | undefined;
  #failure: EngineFailure | undefined;
  /** Rejects each call that has no answer yet. */
  readonly #pending = new Set<(error: Error) => void>();
  /** The seconds since a guest last ran in those calls. Null if none has. */
  #silence: number | null = null;
  #watchdog: ReturnType<typeof setInterval> | undefined;

  /** @param program the text of a worker's bundle */
  constructor(program: string) {
    this.#program = program;
  }

  get hasFailed(): boolean {
    return this.#failure !== undefined;
  }

  async load(names: readonly Library[]): Promise<void> {
    const [{ host, core }, ...libraries] = await Promise.all([
      import("virtual:guest-core"),
      ...names.map(async (name) => [name, (await LIBRARIES[name]()).default] as const),
    ]);
    if (this.#failure === undefined) this.#api ??= this.#start(`${host}\n;${this.#program}`);
    await this.call("loadRuntime", [{ ...core, wasm: bytesOf(core.wasm) }, Object.fromEntries(libraries)]);
    this.isReady = true;
  }

  call(name: string, args: readonly unknown[]): Promise<unknown> {
    return new Promise((resolve, reject) => {
      if (this.#failure !== undefined) throw this.#failure;
      this.#pending.add(reject);
      void this.#api?.[name]?.(...args)
        .then(resolve, reject)
        .finally(() => {
          this.#pending.delete(reject);
          if (this.#pending.size === 0) this.#silence = null;
        });
    });
  }

  /** As with any terminated worker, the calls in progress never settle. */
  dispose(): void {
    this.#failure ??= new EngineFailure("the engine was stopped");
    clearInterval(this.#watchdog);
    this.#worker?.terminate();
  }

  #start(program: string): Api {
    const worker = (this.#worker = startCoordinatorWorker(program));
    worker.addEventListener("message", ({ data }) => {
      if (data === "beat" || this.#silence !== null) this.#silence = 0;
    });
    worker.addEventListener("error", ({ message }) => this.#fail(message || "A program needs Web Workers."));
    // It counts ticks instead of reading the clock, so that a sleeping laptop does not trip it.
    this.#watchdog = setInterval(() => {
      if (this.#silence !== null && (this.#silence += 1) > STALL_SECONDS) this.#fail(STALLED.untested);
    }, 1_000);
    return wrap(worker) as unknown as Api;
  }

  #fail(message: string): void {
    this.#failure = new EngineFailure(message);
    this.isReady = false;
    this.dispose();
    for (const reject of this.#pending) reject(this.#failure);
  }
}
