/** Engine entry point for turning a recorded run into a story. It includes no simulator code. */
export * from "../story/annotation.ts";
export { fromFirstFault, isFaultCommand } from "../story/first-fault.ts";
export * from "../story/labels.ts";
export { type NotableEvent, notableEvents, RANKS } from "../story/notable.ts";
export { ownStory } from "../story/own-story.ts";
export { type CodePosition, codePositionAt } from "../story/code-position.ts";
