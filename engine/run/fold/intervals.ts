/** A table of intervals, of which at most one is open for each key. It drops the oldest closed ones beyond a limit. */
import type { Micros } from "../../base/units.ts";
import type { Interval } from "../../trace/spans.ts";
import { TrackedMap } from "../../trace/tracked-map.ts";

type Numbered = Interval & { readonly id: number };

export interface IntervalsState<Item> {
  readonly all: readonly Item[];
  readonly open: readonly (readonly [key: string, id: number])[];
}

export const NO_INTERVALS: IntervalsState<never> = { all: [], open: [] };

export class Intervals<Item extends Numbered> {
  readonly kept: TrackedMap<number, Item>;
  readonly #open: Map<string, number>;
  readonly #limit: number;
  #count: number;

  constructor({ all, open }: IntervalsState<Item>, limit: number) {
    this.kept = new TrackedMap(all);
    this.#open = new Map(open);
    this.#limit = limit;
    this.#count = all.at(-1)?.id ?? 0;
  }

  get openKeys(): string[] {
    return [...this.#open.keys()];
  }

  openIn(key: string): Item | undefined {
    return this.kept.get(this.#open.get(key) ?? 0);
  }

  /** Begins an interval, after the key's last one has been closed. */
  open(key: string, content: Omit<Item, "id" | "to">): void {
    this.#count += 1;
    this.#open.set(key, this.#count);
    this.kept.put({ id: this.#count, ...content, to: null } as Item);
    while (this.kept.size - this.#open.size > this.#limit) this.kept.remove(this.#firstToEnd());
  }

  /** Ends the key's open interval, if it has one. */
  close(key: string, end: Partial<Item> & { readonly to: Micros }): void {
    const last = this.openIn(key);
    if (last !== undefined) this.kept.put({ ...last, ...end });
    this.#open.delete(key);
  }

  /** The one that began first may have only just ended, like a long leadership, so the end decides which is dropped. */
  #firstToEnd(): number {
    let first = { id: 0, to: Infinity };
    for (const { id, to } of this.kept.values()) if (to !== null && to < first.to) first = { id, to };
    return first.id;
  }

  state(): IntervalsState<Item> {
    return { all: this.kept.all(), open: [...this.#open] };
  }
}
