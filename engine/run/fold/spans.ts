/** Keeps the account's spans. A process has at most one open span in each slot, such as its role or its liveness. */
import type { Micros } from "../../base/units.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { Span, SpanContent } from "../../trace/spans.ts";
import { TrackedMap } from "../../trace/tracked-map.ts";

export interface SpansState {
  readonly all: readonly Span[];
  /** The ids of the open spans, by process and slot. */
  readonly open: readonly (readonly [string, number])[];
}

export class Spans {
  readonly kept: TrackedMap<number, Span>;
  readonly #open: Map<string, number>;
  readonly #limit: number;
  #count: number;

  constructor({ all, open }: SpansState, limit: number) {
    this.kept = new TrackedMap(all);
    this.#open = new Map(open);
    this.#limit = limit;
    this.#count = all.at(-1)?.id ?? 0;
  }

  openIn(process: ProcessId, slot: string): Span | undefined {
    return this.kept.get(this.#open.get(`${process} ${slot}`) ?? 0);
  }

  /** Ends the slot's span and begins the next one, unless the state is unchanged. Null leaves the slot empty. */
  set(process: ProcessId, slot: string, next: SpanContent | null, at: Micros, event: number): void {
    const last = this.openIn(process, slot);
    if ((["kind", "term", "other", "text"] as const).every((field) => last?.[field] === next?.[field])) return;
    if (last !== undefined) this.kept.put({ ...last, to: at, ended: event });
    if (next === null) return void this.#open.delete(`${process} ${slot}`);
    this.#count += 1;
    this.#open.set(`${process} ${slot}`, this.#count);
    this.kept.put({ id: this.#count, process, ...next, from: at, to: null, began: event, ended: 0 });
    while (this.kept.size - this.#open.size > this.#limit) this.kept.remove(this.#firstToEnd());
  }

  /** The span that began first may be a leadership that has only just ended, so the end decides which one is dropped. */
  #firstToEnd(): number {
    let first = { id: 0, to: Infinity };
    for (const { id, to } of this.kept.values()) if (to !== null && to < first.to) first = { id, to };
    return first.id;
  }

  state(): SpansState {
    return { all: this.kept.all(), open: [...this.#open] };
  }
}
