/** The worker API for the space-time diagram. Only the worker bundle with all systems provides it. */
import { ALL_SYSTEMS } from "../run/systems.ts";
import type { Chart } from "../chart/chart.ts";
import { traceText } from "../chart/trace-text.ts";
import { chartWithout } from "../chart/without.ts";
import { type ChartApi, createChartApi } from "./chart-api.ts";
import { yieldToEventLoop } from "./time-slices.ts";

export interface Charting extends ChartApi {
  without(...wanted: Parameters<typeof chartWithout>): Promise<Chart | null>;
  trace(...wanted: Parameters<typeof traceText>): Promise<Blob>;
}

export function createCharting(): Charting {
  return {
    ...createChartApi(ALL_SYSTEMS),
    async without(...wanted) {
      // Without a worker, this code runs on the page's main thread.
      await yieldToEventLoop();
      return chartWithout(...wanted);
    },
    trace: async (...wanted) => new Blob([traceText(...wanted)], { type: "text/plain" }),
  };
}
