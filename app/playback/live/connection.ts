/**
 * A player's line to its engine: which run it speaks to, and what becomes of a failure.
 *
 * Calls go one after another in the order in which they were asked for. A run is opened under a key of its own and
 * takes the place of the one before only once it stands: a link that cannot be replayed leaves the running one alone.
 */
import type { Coordinator, WorldId } from "../../../engine/index.ts";
import { patchWorld, readWorld, type WorldState } from "../store/worlds.ts";
import type { LivePlayback } from "./controls.ts";
import {
  type Connect,
  type Engine,
  EngineFailure,
  messageOf,
  type ProgramName,
  withTimeout,
} from "../engine/engine.ts";

export type Call<T> = (coordinator: Coordinator, key: WorldId) => Promise<T>;

/** What stands on the page, and where it runs. */
export interface Shown {
  readonly engine: Engine | null;
  readonly key: WorldId | null;
  readonly world: Partial<WorldState>;
}

export class EngineConnection {
  engine: Engine | null = null;
  /** The coordinator's name of the run that is shown; null when there is none. */
  key: WorldId | null = null;
  /** Calls that are not answered yet. */
  pending = 0;
  readonly #player: Pick<LivePlayback, "world" | "report">;
  readonly #connect: Connect;
  #tail: Promise<unknown> = Promise.resolve();

  constructor(player: Pick<LivePlayback, "world" | "report">, connect: Connect) {
    this.#player = player;
    this.#connect = connect;
  }

  /** About the run that is shown. Null when there is none, or when the engine failed; the store then says so. */
  async call<T>(call: Call<T>): Promise<T | null> {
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

  /** Of an engine that runs this program: the one at hand, or another. What goes wrong is given back. */
  async ask<T>(name: ProgramName, ask: (engine: Engine) => Promise<T>): Promise<T | Error> {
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

  /** Puts one run in the place of another, and gives that one back. */
  swap({ engine, key, world }: Shown): Shown {
    const before = { engine: this.engine, key: this.key, world: readWorld(this.#player.world) };
    this.engine = engine;
    this.key = key;
    patchWorld(this.#player.world, world);
    return before;
  }

  /** Closes a run that another one has taken the place of. */
  retire({ engine, key }: Shown): void {
    if (engine === null || key === null) return;
    withTimeout(engine.coordinator.close(key), engine.lastError).catch((error: unknown) => this.fail(error));
  }

  /** The run before goes on, unless its engine is what failed: what another needs may not have been fetched. */
  notStarted(error: unknown): false {
    if (this.key === null || error instanceof EngineFailure) this.fail(error);
    else this.#player.report({ kind: "engine-start", detail: messageOf(error) });
    return false;
  }

  fail(error: unknown): void {
    const kind = this.engine === null ? "engine-start" : "engine-failed";
    this.engine?.dispose();
    this.swap({ engine: null, key: null, world: { status: "failed", playing: false, goal: null } });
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
