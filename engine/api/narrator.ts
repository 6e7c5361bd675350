/** Engine entry point for wording events. It is apart from `annotate.ts`, whose imports would load every story into a sandbox. */
export { isPartOfSiteEvent } from "../story/narrator/faults.ts";
export { narrate } from "../story/narrator/narrate.ts";
export { isAboutStore } from "../story/narrator/store.ts";
