/** The parts of the engine's registries from which the player's tables are generated. */
export { FOUND as LOCKS } from "../../engine/labs/generated/lock.ts";
export { BACKING_SYSTEMS, SYSTEM_NAMES } from "../../engine/systems/all/about.ts";
