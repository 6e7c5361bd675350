/** The worker API for the space-time diagram. Only the worker bundle with all systems provides it. */
import type { Micros } from "../base/units.ts";
import { ChartBuilder } from "../chart/builder.ts";
import type { Chart, ChartRequest } from "../chart/chart.ts";
import { traceText } from "../chart/trace-text.ts";
import { chartWithout } from "../chart/without.ts";

export interface Charting {
  /** After about `budgetMs` of real time it returns the virtual time reached instead. Call again to continue. */
  chart(wanted: ChartRequest, budgetMs: number): Promise<Chart | Micros>;
  without(...wanted: Parameters<typeof chartWithout>): Promise<Chart | null>;
  trace(...wanted: Parameters<typeof traceText>): Promise<Blob>;
}

/** Yields to the event loop, because without a worker this code runs on the page's main thread. */
const yieldToEventLoop = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));

export function createCharting(): Charting {
  const builder = new ChartBuilder();
  return {
    async chart(wanted, budgetMs) {
      await yieldToEventLoop();
      const until = performance.now() + budgetMs;
      return builder.chart(wanted, () => performance.now() >= until);
    },
    async without(...wanted) {
      await yieldToEventLoop();
      return chartWithout(...wanted);
    },
    trace: async (...wanted) => new Blob([traceText(...wanted)], { type: "text/plain" }),
  };
}
