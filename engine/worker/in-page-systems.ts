/** The coordinator of the worker entry point `program-systems.ts`, running on the page's main thread. */
import { ALL_SYSTEMS } from "../run/systems.ts";
import { createCharting } from "./charting.ts";
import { createCoordinator } from "./coordinator.ts";
import type { Coordinator } from "./protocol.ts";
import { createExtendedApi } from "./extended-api.ts";

export function inPageCoordinator(create = createCoordinator): Coordinator {
  return { ...create(ALL_SYSTEMS, null), ...createExtendedApi(ALL_SYSTEMS), ...createCharting() };
}
