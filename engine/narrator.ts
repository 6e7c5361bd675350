/** Engine entry point for wording a run's events. It includes no simulator code. */
export { narrate } from "./story/narrator/narrate.ts";
export { isAboutStore } from "./story/narrator/store.ts";
