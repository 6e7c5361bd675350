/** Engine entry point for playing a story from its precomputed replay. It includes no simulator code. */
export * from "../story/chapter.ts";
export * from "../story/facts.ts";
export * from "../story/replay.ts";
export * from "../story/lab-replay.ts";
export type { ForkComparison } from "../story/compare-branches.ts";
export { type FilledTable, filledTable } from "../story/outcome-table.ts";
export * from "../story/pace.ts";
export * from "../story/time-scale.ts";
export * from "../story/story.ts";
export * from "../story/views-replay.ts";
export * from "../story/turn.ts";
export type * from "../story/protocol-replay.ts";
export type * from "../story/store-replay.ts";
export * from "../story/failover-limits.ts";
export { labelWordings } from "../story/label-wordings.ts";
export { isCall } from "../story/call-spans.ts";
