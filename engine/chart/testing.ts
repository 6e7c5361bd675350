/** Test helpers that produce a story's run, its chart and its raw trace. */
import { assert, present } from "../base/assert.ts";
import { RunExecution } from "../run/execution.ts";
import { NO_LIMIT } from "../run/position.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import type { TraceEvent } from "../bus/events.ts";
import { ALL_STORIES } from "../story/catalog.ts";
import { runPlot } from "../story/run-plot.ts";
import type { RecordedAction } from "../story/replay.ts";
import { plotOf } from "../story/story.ts";
import { ChartBuilder } from "./builder.ts";
import type { Chart, ChartRequest } from "./chart.ts";

export function runOf(id: string, future?: string, own: readonly RecordedAction[] = []): ChartRequest {
  const plot = plotOf(
    present(
      ALL_STORIES.find((story) => story.id === id),
      `story ${id}`,
    ),
    future,
  );
  const { commands, endsAt } = runPlot(ALL_SYSTEMS, plot, own);
  return { spec: plot.spec, commands, until: endsAt, around: 0 };
}

export function chartOf(request: ChartRequest, builder = new ChartBuilder(ALL_SYSTEMS)): Chart {
  const chart = builder.chart(request);
  assert(typeof chart !== "number", "a chart without a time limit is complete");
  return chart;
}

export function traceOf({ spec, commands, until }: ChartRequest): TraceEvent[] {
  const [live, trace] = [new RunExecution(spec, null, ALL_SYSTEMS), [] as TraceEvent[]];
  live.listener = (traced) => void trace.push({ ...traced });
  while (live.replayOne(commands, { n: NO_LIMIT, at: until, commands: NO_LIMIT }));
  return trace;
}
