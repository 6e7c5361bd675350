/**
 * A live player's connection to its engine. It sends calls in order and handles failures. Each run opens under a new
 * key and replaces the previous run only on success, so a bad link leaves the current run untouched.
 */
import type { Coordinator, RunId } from "../../../engine/index.ts";
import { patchRunState, readRunState, type RunState } from "../store/run-state.ts";
import type { LivePlayback } from "./controls.ts";
import {
  type Connect,
  type Engine,
  EngineFailure,
  messageOf,
  type EngineBundleName,
  withTimeout,
} from "../engine/engine.ts";

export type EngineCall<T> = (coordinator: Coordinator, key: RunId) => Promise<T>;

/** A run on screen, with the engine that simulates it. */
export interface ActiveRun {
  readonly engine: Engine | null;
  readonly key: RunId | null;
  readonly state: Partial<RunState>;
}

export class EngineConnection {
  engine: Engine | null = null;
  /** The coordinator's key for the current run, or null if there is none. */
  key: RunId | null = null;
  pending = 0;
  readonly #player: Pick<LivePlayback, "runId" | "report">;
  readonly #connect: Connect;
  #tail: Promise<unknown> = Promise.resolve();

  constructor(player: Pick<LivePlayback, "runId" | "report">, connect: Connect) {
    this.#player = player;
    this.#connect = connect;
  }

  /** Makes a call about the current run. Returns null if there is none, or if the engine fails, which is reported. */
  async call<T>(call: EngineCall<T>): Promise<T | null> {
    return await this.#queue(async () => {
      const { engine, key } = this;
      if (engine === null || key === null) return null;
      try {
        return await withTimeout(call(engine.coordinator, key), engine.lastError);
      } catch (error) {
        this.fail(error);
        return null;
      }
    });
  }

  /** Calls an engine that runs this worker bundle, and starts one if needed. Errors are returned, not thrown. */
  async ask<T>(name: EngineBundleName, ask: (engine: Engine) => Promise<T>): Promise<T | Error> {
    return await this.#queue(async () => {
      try {
        const engine = this.engine?.name === name ? this.engine : await this.#connect(name);
        this.engine ??= engine;
        return await withTimeout(ask(engine), engine.lastError);
      } catch (error) {
        return error instanceof Error ? error : new EngineFailure(messageOf(error));
      }
    });
  }

  /** Replaces the current run. @returns the previous one */
  swap({ engine, key, state }: ActiveRun): ActiveRun {
    const before = { engine: this.engine, key: this.key, state: readRunState(this.#player.runId) };
    this.engine = engine;
    this.key = key;
    patchRunState(this.#player.runId, state);
    return before;
  }

  retire({ engine, key }: ActiveRun): void {
    if (engine === null || key === null) return;
    withTimeout(engine.coordinator.close(key), engine.lastError).catch((error: unknown) => this.fail(error));
  }

  /** Reports a failed start. The previous run continues unless its engine failed, since the cause may be a download. */
  notStarted(error: unknown): false {
    if (this.key === null || error instanceof EngineFailure) this.fail(error);
    else this.#player.report({ kind: "engine-start", detail: messageOf(error) });
    return false;
  }

  fail(error: unknown): void {
    const kind = this.engine === null ? "engine-start" : "engine-failed";
    this.engine?.dispose();
    this.swap({ engine: null, key: null, state: { status: "failed", playing: false, goal: null } });
    this.#player.report({ kind, detail: messageOf(error) });
  }

  async #queue<T>(job: () => Promise<T>): Promise<T> {
    this.pending += 1;
    const turn = this.#tail.then(job);
    this.#tail = turn.catch(() => null);
    try {
      return await turn;
    } finally {
      this.pending -= 1;
    }
  }
}
