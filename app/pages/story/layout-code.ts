/** Importing the engine's entry point dynamically would keep all of its exports in the bundle. */
export { layOut } from "../../../engine/replay.ts";
