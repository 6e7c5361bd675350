/** Loads engines on demand, and shares them within a page. */
import type { Coordinator } from "../../../engine/index.ts";
import type { Compute } from "../playback.ts";
import { type Connect, type Engine, EngineFailure, type EngineBundleName, withTimeout } from "./engine.ts";
import { loadProgram } from "./program.ts";

export const startEngine = (): Promise<Engine> => startEngineFor(undefined);

/** @param systems those that the engine must have, or undefined for all */
export async function startEngineFor(systems: readonly string[] | undefined): Promise<Engine> {
  const [{ connectSystems }, program] = await Promise.all([import("./connect-systems.ts"), loadProgram(systems)]);
  return await connectSystems(program);
}

/** Keeps one engine per worker entry point. An engine that failed to start or was disposed restarts on its next use. */
export function cacheEngines(connect: Connect): Connect {
  const cache = new Map<EngineBundleName, Promise<Engine>>();
  return async (name) => {
    const starting = cache.get(name) ?? connect(name);
    cache.set(name, starting);
    const forget = (): void => {
      if (cache.get(name) === starting) cache.delete(name);
    };
    try {
      const engine = await starting;
      return {
        ...engine,
        dispose: () => {
          engine.dispose();
          forget();
        },
      };
    } catch (error) {
      forget();
      throw error;
    }
  };
}

/** Runs computations on an engine of their own, which is replaced if it stops answering. */
export function computeOn(start: Connect): Compute {
  const connect = cacheEngines(start);
  return async (task) => {
    const { coordinator, lastError, dispose } = await connect("systems");
    try {
      return await withTimeout(task(coordinator as Required<Coordinator>), lastError);
    } catch (error) {
      if (error instanceof EngineFailure) dispose();
      throw error;
    }
  };
}

/** The engine that a page of replays shares. */
export const computeOnWorker = computeOn(startEngine);

/** For a worker that only records runs, and has no runtime for users' programs. */
export const computeOnProgram = (load: () => Promise<string>): Compute =>
  computeOn(async (name) => {
    const [{ connectProgram }, program] = await Promise.all([import("./connect-program.ts"), load()]);
    return await connectProgram(name, program);
  });
