import { inMicros, type Micros, MS } from "../../base/units.ts";
import type { Delta } from "../../trace/view.ts";
import type { Plot } from "../story.ts";

const INTERVAL: Micros = 500 * MS;

/** Chooses what is recorded of a plot with `sampling`. Its times are the simulation's. */
export class Grid {
  /** The next line of the grid. */
  due: Micros;
  readonly #exact: readonly (readonly Micros[])[];
  readonly #origin: Micros;
  /** The legs that the replay has. */
  readonly #legs = new Set<number>();
  #eventCount = 0;

  constructor({ exact }: NonNullable<Plot["sampling"]>, origin: Micros) {
    this.#exact = exact.map((span) => span.map((seconds) => origin + inMicros(seconds)));
    this.#origin = origin;
    this.due = origin;
  }

  #isExact(at: Micros): boolean {
    return this.#exact.some(([from = 0, to = 0]) => from <= at && at <= to);
  }

  /** @param eventCount the number of notable events so far */
  takes(at: Micros, eventCount: number): boolean {
    if (at < this.due && eventCount === this.#eventCount && !this.#isExact(at)) return false;
    this.#eventCount = eventCount;
    this.due = at + INTERVAL - ((at - this.#origin) % INTERVAL);
    return true;
  }

  /** Keeps what the members' lanes show. The account has the writes, and only the exact spans' elections have legs. */
  thinned({ notes: _notes, clients: _clients, cost, parts, ...delta }: Delta): Delta {
    const { fields = {}, tables: { entries, members, legs } = {} } = parts?.etcd ?? {};
    const changed = legs?.changed.filter(({ cause }) => cause?.is === "campaign" && this.#isExact(delta.at)) ?? [];
    for (const { id } of changed) this.#legs.add(id);
    const gone = legs?.gone?.filter((id) => this.#legs.delete(id)) ?? [];
    const tables = { ...(entries && { entries }), ...(members && { members }), legs: { changed, gone } };
    const { writes: _writes, ...others } = cost?.tables ?? {};
    const empty =
      delta.whole && Object.fromEntries(Object.keys(parts?.etcd?.tables ?? {}).map((name) => [name, { changed: [] }]));
    return {
      ...delta,
      ...(cost && { cost: { ...cost, tables: { ...others, writes: { changed: [] } } } }),
      ...(parts?.etcd && { parts: { etcd: { fields, tables: { ...empty, ...tables } } } }),
    };
  }
}
