/** What the space-time diagram asks of its worker. Only the program that knows every system has it. */
import type { Micros } from "../base/units.ts";
import type { Chart, Wanted } from "../chart/chart.ts";
import { Charter } from "../chart/charter.ts";
import { traceText } from "../chart/trace-text.ts";
import { chartWithout } from "../chart/without.ts";

export interface Charting {
  /** After about `budgetMs` of wall time it tells only how far it has come: then ask again. */
  chart(wanted: Wanted, budgetMs: number): Promise<Chart | Micros>;
  without(...wanted: Parameters<typeof chartWithout>): Promise<Chart | null>;
  trace(...wanted: Parameters<typeof traceText>): Promise<Blob>;
}

/** Without a worker this is the page's own thread, which must get its turn. */
const turn = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));

export function createCharting(): Charting {
  const charter = new Charter();
  return {
    async chart(wanted, budgetMs) {
      await turn();
      const until = performance.now() + budgetMs;
      return charter.chart(wanted, () => performance.now() >= until);
    },
    async without(...wanted) {
      await turn();
      return chartWithout(...wanted);
    },
    trace: async (...wanted) => new Blob([traceText(...wanted)], { type: "text/plain" }),
  };
}
