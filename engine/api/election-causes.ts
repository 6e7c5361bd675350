/** Engine entry point for an election's cause. The home page's first picture needs it, and none of `incidents.ts`. */
export { causeWords } from "../story/narrator/causes.ts";
export { PAST, PRESENT } from "../story/narrator/phrases.ts";
export { causeAt, type ElectionCause } from "../trace/election-cause.ts";
