/** The coordinator of `program-systems.ts`, in the page's own thread. */
import { SYSTEMS_KIT } from "../scenario/systems.ts";
import { createCharting } from "./charting.ts";
import { createCoordinator } from "./coordinator.ts";
import type { Coordinator } from "./protocol.ts";
import { createReteller } from "./importer.ts";

export function inPageCoordinator(create = createCoordinator): Coordinator {
  return { ...create(SYSTEMS_KIT, null), ...createReteller(SYSTEMS_KIT), ...createCharting() };
}
