/** Replays a finished run, so that its trace can be read again with what is only known at its end. */
import { SECOND } from "../../../base/units.ts";
import { RunExecution } from "../../../run/execution.ts";
import { NO_LIMIT } from "../../../run/position.ts";
import type { RunToShare } from "../../../run/run-file.ts";
import { ALL_SYSTEMS } from "../../../run/systems.ts";
import type { TraceEvent } from "../../../bus/events.ts";

/** The part of a run that is read. It bounds the time and the memory that a busy test costs. */
const EVENTS_MAX = 500_000;

export type Recorded = Pick<RunToShare, "spec" | "commands" | "at">;

export interface TraceReader {
  /** @param time seconds since the first connection, which is the clock of fault lines */
  add(traced: TraceEvent, time: number): void;
}

/** @returns the time at which the replay ended, and whether that is the end of the run */
export function replay({ spec, commands, at }: Recorded, reader: TraceReader): { time: number; isWhole: boolean } {
  const execution = new RunExecution(spec, null, ALL_SYSTEMS, { hashes: false });
  let origin: number | null = null;
  execution.listener = (traced) => {
    if (traced.event.type === "outside-opened") origin ??= traced.at;
    reader.add(traced, (traced.at - (origin ?? traced.at)) / SECOND);
  };
  while (execution.replayOne(commands, { n: EVENTS_MAX, at, commands: NO_LIMIT }));
  const isWhole = execution.sim.n < EVENTS_MAX;
  return { time: ((isWhole ? at : execution.sim.now) - (origin ?? at)) / SECOND, isWhole };
}
