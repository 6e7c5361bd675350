/**
 * Starts the engine's coordinator in a worker behind Comlink, or on the main thread if workers are blocked. Comlink
 * lets its peer call anything, so it is only used with our own worker.
 */
import { wrap } from "comlink";
import type { Coordinator } from "../../../engine/index.ts";
import { startCoordinatorWorker } from "../../../engine/worker/start.ts";
import { type Engine, EngineFailure, messageOf, type EngineBundleName, withTimeout } from "./engine.ts";

export async function connectProgram(name: EngineBundleName, program: string, fallback = loadInPage): Promise<Engine> {
  try {
    return await connectWorker(name, program);
  } catch (error) {
    const coordinator = await fallback(name);
    return { name, coordinator, inPageBecause: messageOf(error), lastError: () => null, dispose: () => undefined };
  }
}

async function connectWorker(name: EngineBundleName, program: string): Promise<Engine> {
  const worker = startCoordinatorWorker(program);
  let lastError: string | null = null;
  const refused = new Promise<never>((_resolve, reject) => {
    worker.addEventListener("error", (event) => {
      // A worker that is blocked by a policy reports an event without any message.
      lastError = event.message === undefined || event.message === "" ? "the worker did not start" : event.message;
      reject(new EngineFailure(lastError));
    });
  });
  refused.catch(() => null); // after startup, errors are only recorded for `withTimeout`
  const coordinator = wrap<Required<Coordinator>>(worker);
  try {
    await Promise.race([refused, withTimeout(firstAnswer(coordinator), () => lastError)]);
  } catch (error) {
    worker.terminate();
    throw error;
  }
  return {
    name,
    coordinator,
    inPageBecause: null,
    lastError: () => lastError,
    dispose: () => worker.terminate(),
  };
}

/** Any reply, even an error, shows that the worker is running. */
async function firstAnswer(coordinator: Pick<Coordinator, "close">): Promise<void> {
  try {
    await coordinator.close("nobody");
  } catch {
    return;
  }
}

/** Loaded on demand, because nearly every page can start a worker. */
async function loadInPage(name: EngineBundleName): Promise<Coordinator> {
  const { inPageCoordinator } = await (name === "register"
    ? import("../../../engine/worker/in-page.ts")
    : import("../../../engine/worker/in-page-systems.ts"));
  return inPageCoordinator();
}
