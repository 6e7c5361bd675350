/**
 * An engine that can be stopped between any two calls. The next call starts a new one and replays each open run to the
 * same event, so callers notice no difference. All members run in one worker.
 *
 * A reader should download only the systems that are shown. So the engine has those that its calls have needed so far,
 * and restarts when a call needs another.
 */
import type { Coordinator, RunRecording, RunId } from "../../../engine/index.ts";
import { type Engine, withTimeout } from "../../playback/engine/engine.ts";

type Calls = Required<Coordinator>;
type Start = (systems: readonly string[]) => Promise<Engine>;

export class IdleEngine {
  readonly coordinator = new Proxy({} as Calls, {
    get:
      (_, name: keyof Calls) =>
      (...given: unknown[]) =>
        this.#enqueue(() => this.#call(name, given)),
  });
  readonly #start: Start;
  /** The open runs. While the engine is stopped, each has the recording that restores it. */
  readonly #runs = new Map<RunId, RunRecording | null>();
  #systems: readonly string[] = [];
  #engine: Engine | null = null;
  #tail: Promise<unknown> = Promise.resolve();

  constructor(start: Start) {
    this.#start = start;
  }

  readonly lastError = (): string | null => this.#engine?.lastError() ?? null;

  readonly dispose = (): void => {
    this.#engine?.dispose();
    this.#engine = null;
  };

  async sleep(): Promise<void> {
    await this.#enqueue(() => this.#stop());
  }

  async #stop(): Promise<void> {
    const engine = this.#engine;
    if (engine === null) return;
    const keep = async (key: RunId) => this.#runs.set(key, await engine.coordinator.recording(key));
    await Promise.allSettled([...this.#runs.keys()].map(keep));
    this.dispose();
  }

  async #include(needed: readonly string[]): Promise<void> {
    if (needed.every((system) => this.#systems.includes(system))) return;
    this.#systems = [...new Set([...this.#systems, ...needed])];
    await this.#stop();
  }

  async #call(name: keyof Calls, given: readonly unknown[]): Promise<unknown> {
    const key = given[0] as RunId;
    if (name === "close" && this.#runs.delete(key) && this.#engine === null) return undefined;
    const { systemsOfCall } = await import("./needed-systems.ts");
    await this.#include(systemsOfCall(name, given));
    const { coordinator } = (this.#engine ??= await this.#wake());
    const call = coordinator[name] as (...all: readonly unknown[]) => Promise<unknown>;
    const answer = await withTimeout(call(...given), this.lastError);
    if (name === "open") this.#runs.set(key, null);
    return answer;
  }

  async #wake(): Promise<Engine> {
    const engine = await this.#start(this.#systems);
    await engine.coordinator.disableWorkers?.();
    await Promise.all(
      [...this.#runs].map(
        async ([key, run]) =>
          run && (await engine.coordinator.open(key, run.spec, run.commands, { n: run.n, at: run.at })),
      ),
    );
    return engine;
  }

  #enqueue<T>(job: () => Promise<T>): Promise<T> {
    const turn = this.#tail.then(job);
    this.#tail = turn.catch(() => null);
    return turn;
  }
}
