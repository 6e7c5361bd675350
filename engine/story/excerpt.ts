/** The film of a stretch of any record, however long: it is looked at some thousand times, at even steps. */
import type { Micros } from "../base/units.ts";
import type { Kit } from "../scenario/registry.ts";
import { Live } from "../scenario/live.ts";
import { NO_LIMIT } from "../scenario/position.ts";
import type { RecordedStory } from "../scenario/stories/story.ts";
import { State } from "../verify/state.ts";
import { Camera } from "./recorder.ts";
import type { Film, Span } from "./replay.ts";

/** By the clock of the page, which shows 0 at the run's own `origin`. */
export interface Excerpt extends Span {
  readonly origin: Micros;
}

const LOOKS_MAX = 5_000;

/** Instants of the film are rounded up to this power of ten. */
export function grainOf({ from, to }: Span): Micros {
  let grain = 1;
  while (grain * LOOKS_MAX < to - from) grain *= 10;
  return grain;
}

export function filmOf(kit: Kit, { spec, commands }: RecordedStory, { origin, from, to }: Excerpt): Film {
  const live = new Live(spec, null, kit);
  const state = new State(kit.world(spec));
  const camera = new Camera(origin, from);
  live.listener = (event) => {
    state.add(event);
    camera.add(event, state);
  };
  const grain = grainOf({ from, to });
  for (let at = from; ; ) {
    while (live.replayOne(commands, { n: NO_LIMIT, at: origin + at, commands: NO_LIMIT }));
    live.fold.settle(origin + at, live.world.n, live.checks.violation);
    camera.look(live.fold.keyframe(), state);
    if (at >= to) return { ...camera.film(), endsAt: to, own: [], leftOut: [] };
    const next = Math.min(live.world.nextAt, commands[live.done]?.at ?? NO_LIMIT) - origin;
    at = Math.min(to, Math.ceil(Math.max(next, at + 1) / grain) * grain);
  }
}
