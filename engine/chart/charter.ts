/** Makes charts, and keeps the last survey: a run that has only gone on is not replayed from its start. */
import type { Micros } from "../base/units.ts";
import type { Chart, Wanted } from "./chart.ts";
import { Survey } from "./survey.ts";

/** Trace events in the detail of a chart: some 40 MB. */
export const DETAIL_MAX = 600_000;

export class Charter {
  readonly #most: number;
  #last: { readonly survey: Survey; readonly wanted: Wanted } | null = null;

  constructor(most = DETAIL_MAX) {
    this.#most = most;
  }

  /** @returns the instant that it has come to, if `expired` said to give back: then ask again */
  chart(wanted: Wanted, expired: () => boolean = () => false): Chart | Micros {
    const { spec, commands, until, around } = wanted;
    let survey = this.#kept(wanted) ?? new Survey(spec, 0, this.#most);
    const misses = (): boolean => survey.detailed.to <= Math.min(around, until);
    for (;;) {
      this.#last = { survey, wanted };
      const isThere = survey.run(commands, until, () => misses() || expired());
      if (!misses()) return isThere ? survey.chart() : survey.live.world.now;
      // So long a stretch fills the detail. Where events are denser, the next try is at most half as far off.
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
