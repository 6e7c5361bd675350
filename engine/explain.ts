/** The door to what a page needs to draw a chart and to answer "why?" from it. Nothing behind it runs a world. */
export * from "./chart/chart.ts";
export { cell } from "./chart/table.ts";
export type { TraceFormat } from "./chart/trace-text.ts";
export type * from "./why/answer.ts";
export { SLACK } from "./why/claims.ts";
export * from "./why/dependencies.ts";
export * from "./why/explain.ts";
export * from "./why/offers.ts";
export * from "./why/reader.ts";
