/**
 * Builds charts incrementally. It keeps the last pass, so a run that has only advanced is not replayed from the start.
 */
import type { Micros } from "../base/units.ts";
import type { Chart, Wanted } from "./chart.ts";
import { Survey } from "./survey.ts";

/** The maximum number of trace events in a chart's detail window, about 40 MB. */
export const DETAIL_MAX = 600_000;

export class Charter {
  readonly #most: number;
  #last: { readonly survey: Survey; readonly wanted: Wanted } | null = null;

  constructor(most = DETAIL_MAX) {
    this.#most = most;
  }

  /** @returns the chart, or the time reached so far if `expired` asked to yield. Call again to continue. */
  chart(wanted: Wanted, expired: () => boolean = () => false): Chart | Micros {
    const { spec, commands, until, around } = wanted;
    let survey = this.#kept(wanted) ?? new Survey(spec, 0, this.#most);
    const misses = (): boolean => survey.detailed.to <= Math.min(around, until);
    for (;;) {
      this.#last = { survey, wanted };
      const isThere = survey.run(commands, until, () => misses() || expired());
      if (!misses()) return isThere ? survey.chart() : survey.live.world.now;
      // The detail window filled up too early. Restart with a window of that length centred on the target. If events
      // are denser there, the next attempt is at most half as far off.
      const { from, to } = survey.detailed;
      survey = new Survey(spec, Math.min(around, until) - Math.floor((to - from) / 2), this.#most);
    }
  }

  #kept(wanted: Wanted): Survey | null {
    if (this.#last === null) return null;
    const { survey } = this.#last;
    const { n, at, commands: done } = survey.live.position;
    const past = ({ spec, commands }: Wanted): string => JSON.stringify([spec, commands.slice(0, done)]);
    const next = wanted.commands[done] ?? { n, at };
    const liesAhead = at <= wanted.until && n <= next.n && at <= next.at && survey.detailed.from <= wanted.around;
    return liesAhead && past(wanted) === past(this.#last.wanted) ? survey : null;
  }
}
