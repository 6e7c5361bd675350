/** Engine entry point for drawing the space-time diagram and answering "Why?". It includes no simulator code. */
export * from "../chart/chart.ts";
export { cell } from "../chart/table.ts";
export type { TraceFormat } from "../chart/trace-text.ts";
export type * from "../why/answer.ts";
export { SLACK } from "../why/claims.ts";
export * from "../why/dependencies.ts";
export * from "../why/explain.ts";
export * from "../why/suggestions.ts";
export * from "../why/reader.ts";
