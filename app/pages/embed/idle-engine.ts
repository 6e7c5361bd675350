/**
 * An engine that can be stopped between any two calls. The next call starts a new one and replays each open run to the
 * same event, so callers notice no difference. All members run in one worker.
 */
import type { Coordinator, RunRecording, RunId } from "../../../engine/index.ts";
import { type Engine, withTimeout } from "../../playback/engine/engine.ts";

type Calls = Required<Coordinator>;

export class IdleEngine {
  readonly coordinator = new Proxy({} as Calls, {
    get:
      (_, name: keyof Calls) =>
      (...given: unknown[]) =>
        this.#enqueue(() => this.#call(name, given)),
  });
  readonly #start: () => Promise<Engine>;
  /** The open runs. While the engine is stopped, each has the recording that restores it. */
  readonly #runs = new Map<RunId, RunRecording | null>();
  #engine: Engine | null = null;
  #tail: Promise<unknown> = Promise.resolve();

  constructor(start: () => Promise<Engine>) {
    this.#start = start;
  }

  readonly lastError = (): string | null => this.#engine?.lastError() ?? null;

  readonly dispose = (): void => {
    this.#engine?.dispose();
    this.#engine = null;
  };

  async sleep(): Promise<void> {
    await this.#enqueue(async () => {
      const engine = this.#engine;
      if (engine === null) return;
      const keep = async (key: RunId) => this.#runs.set(key, await engine.coordinator.recording(key));
      await Promise.allSettled([...this.#runs.keys()].map(keep));
      this.dispose();
    });
  }

  async #call(name: keyof Calls, given: readonly unknown[]): Promise<unknown> {
    const key = given[0] as RunId;
    if (name === "close" && this.#runs.delete(key) && this.#engine === null) return undefined;
    const { coordinator } = (this.#engine ??= await this.#wake());
    const call = coordinator[name] as (...all: readonly unknown[]) => Promise<unknown>;
    const answer = await withTimeout(call(...given), this.lastError);
    if (name === "open") this.#runs.set(key, null);
    return answer;
  }

  async #wake(): Promise<Engine> {
    const engine = await this.#start();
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
