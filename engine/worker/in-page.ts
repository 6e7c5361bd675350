/** The coordinator of the worker entry point `program.ts`, running on the page's main thread. */
import { REGISTER_ONLY } from "../run/registry.ts";
import { createCoordinator } from "./coordinator.ts";
import type { Coordinator } from "./protocol.ts";

export function inPageCoordinator(): Coordinator {
  return createCoordinator(REGISTER_ONLY, null);
}
