/**
 * Records a replay of a time window of any recorded run. The state is sampled on a grid of a few thousand points, so
 * the replay's size is bounded however long the window is.
 */
import type { Micros } from "../base/units.ts";
import { RunExecution } from "../run/execution.ts";
import { NO_LIMIT } from "../run/position.ts";
import type { SystemRegistry } from "../run/registry.ts";
import type { RecordedStory } from "../run/cases/case.ts";
import { State } from "../verify/state.ts";
import { isPictured } from "./annotation.ts";
import { ReplayRecorder } from "./recorder.ts";
import type { Replay, TimeSpan } from "./replay.ts";
import { ViewsRecorder } from "./recorders/views.ts";

/** A window in display time. Display time 0 corresponds to simulation time `origin`. */
export interface Excerpt extends TimeSpan {
  readonly origin: Micros;
  readonly hasStack?: boolean;
  /** The headline of a lock or a store needs the page's views. The whole stack has them anyway. */
  readonly hasViews?: boolean;
}

const SAMPLES_MAX = 5_000;

/** The sampling interval, a power of ten. Times in the replay are rounded up to a multiple of it. */
export function sampleIntervalOf({ from, to }: TimeSpan): Micros {
  let grain = 1;
  while (grain * SAMPLES_MAX < to - from) grain *= 10;
  return grain;
}

export function replayOf(
  registry: SystemRegistry,
  { spec, commands }: RecordedStory,
  { origin, from, to, hasStack = false, hasViews = false }: Excerpt,
): Replay {
  const live = new RunExecution(spec, null, registry, { hashes: false, isComplete: true });
  const state = new State(registry.sim(spec));
  // Without a lock, the picture is the only drawing that an image has.
  const wantsHops = (hasStack || spec.config.lab === undefined) && isPictured(spec);
  const options = { origin, from, to, wantsHops, violation: () => live.checks.violation };
  const views = wantsHops || hasViews ? new ViewsRecorder(registry, spec, options) : undefined;
  const recorder = new ReplayRecorder(registry.parts(spec.config, null, spec.engine), spec.config.lab, origin, {
    from,
    to,
  });
  live.listener = (event) => {
    views?.add(event);
    state.add(event);
    recorder.add(event, state);
  };
  const grain = sampleIntervalOf({ from, to });
  for (let at = from; ;) {
    while (live.replayOne(commands, { n: NO_LIMIT, at: origin + at, commands: NO_LIMIT }));
    live.fold.settle(origin + at, live.sim.n, live.checks.violation);
    recorder.sample(live.fold.sample(), state);
    if (at >= to) break;
    const next = Math.min(live.sim.nextAt, commands[live.done]?.at ?? NO_LIMIT) - origin;
    at = Math.min(to, Math.ceil(Math.max(next, at + 1) / grain) * grain);
  }
  const shown = { ...(views && { views: views.replay(to) }), ...(wantsHops && { hasStack: true as const }) };
  return { ...recorder.replay(live.fold), ...shown, endsAt: to, userActions: [], leftOut: [] };
}
