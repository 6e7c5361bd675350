/**
 * Builds charts incrementally. It keeps the last pass, so a run that has only advanced is not replayed from the start.
 */
import type { Micros } from "../base/units.ts";
import type { Chart, ChartRequest } from "./chart.ts";
import { ChartPass } from "./pass.ts";
import type { SystemRegistry } from "../run/registry.ts";

/** The maximum number of trace events in a chart's detail window, about 40 MB. */
export const DETAIL_MAX = 600_000;

export class ChartBuilder {
  readonly #systems: SystemRegistry;
  readonly #maxEvents: number;
  #last: { readonly pass: ChartPass; readonly request: ChartRequest } | null = null;

  constructor(systems: SystemRegistry, maxEvents = DETAIL_MAX) {
    this.#systems = systems;
    this.#maxEvents = maxEvents;
  }

  /** @returns the chart, or the time reached so far if `expired` asked to yield. Call again to continue. */
  chart(request: ChartRequest, expired: () => boolean = () => false): Chart | Micros {
    const { spec, commands, until, around } = request;
    let pass = this.#reusablePass(request) ?? new ChartPass(this.#systems, spec, 0, this.#maxEvents);
    const misses = (): boolean => pass.detailed.to <= Math.min(around, until);
    for (;;) {
      this.#last = { pass, request };
      const isDone = pass.run(commands, until, () => misses() || expired());
      if (!misses()) return isDone ? pass.chart() : pass.live.sim.now;
      // The detail window filled up too early. Restart with a window of that length centred on the target. If events
      // are denser there, the next attempt is at most half as far off.
      const { from, to } = pass.detailed;
      pass = new ChartPass(this.#systems, spec, Math.min(around, until) - Math.floor((to - from) / 2), this.#maxEvents);
    }
  }

  #reusablePass(request: ChartRequest): ChartPass | null {
    if (this.#last === null) return null;
    const { pass } = this.#last;
    if (request === this.#last.request) return pass;
    const { n, at, commands: done } = pass.live.position;
    const past = ({ spec, commands }: ChartRequest): string => JSON.stringify([spec, commands.slice(0, done)]);
    const next = request.commands[done] ?? { n, at };
    const liesAhead = at <= request.until && n <= next.n && at <= next.at && pass.detailed.from <= request.around;
    return liesAhead && past(request) === past(this.#last.request) ? pass : null;
  }
}
