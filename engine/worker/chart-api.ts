/** The worker API that builds the chart of a run. Every worker bundle provides it. */
import { transfer } from "comlink";
import type { Micros } from "../base/units.ts";
import { ChartBuilder } from "../chart/builder.ts";
import { type Chart, type ChartRequest, COLUMNS, type Tables } from "../chart/chart.ts";
import type { SystemRegistry } from "../run/registry.ts";
import { deadlineIn, SLICE_MS, yieldToEventLoop } from "./time-slices.ts";

export interface ChartApi {
  /**
   * After about `budgetMs` of real time it returns the virtual time reached instead. Call again to continue. Other
   * calls are answered meanwhile.
   */
  chart(wanted: ChartRequest, budgetMs: number): Promise<Chart | Micros>;
  /** Frees the replay that is kept for extending the last chart. */
  forgetChart(): Promise<void>;
}

export function createChartApi(systems: SystemRegistry): ChartApi {
  let current = new ChartBuilder(systems);
  return {
    async chart(wanted, budgetMs) {
      const [builder, expired] = [current, deadlineIn(budgetMs)];
      for (;;) {
        await yieldToEventLoop();
        const made = builder.chart(wanted, deadlineIn(SLICE_MS));
        if (typeof made !== "number") return transfer(made, buffersOf(made));
        if (expired()) return made;
      }
    },
    async forgetChart() {
      current = new ChartBuilder(systems);
    },
  };
}

function buffersOf(tables: Tables): Transferable[] {
  return Object.keys(COLUMNS)
    .flatMap((name) => Object.values(tables[name as keyof Tables]))
    .flatMap((column) => (typeof column === "number" ? [] : [column.buffer as ArrayBuffer]));
}
