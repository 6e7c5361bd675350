/** What the space-time diagram asks of its worker. Only the program that knows every system has it. */
import type { Micros } from "../base/units.ts";
import type { Chart, Wanted } from "../chart/chart.ts";
import { Charter } from "../chart/charter.ts";
import { traceText } from "../chart/trace-text.ts";

export interface Charting {
  /** After about `budgetMs` of wall time it tells only how far it has come: then ask again. */
  chart(wanted: Wanted, budgetMs: number): Promise<Chart | Micros>;
  trace(...wanted: Parameters<typeof traceText>): Promise<Blob>;
}

export function createCharting(): Charting {
  const charter = new Charter();
  return {
    async chart(wanted, budgetMs) {
      // Where this is the page's own thread, it has its turn.
      await new Promise((resolve) => setTimeout(resolve));
      const until = performance.now() + budgetMs;
      return charter.chart(wanted, () => performance.now() >= until);
    },
    trace: async (...wanted) => new Blob([traceText(...wanted)], { type: "text/plain" }),
  };
}
