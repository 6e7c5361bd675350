/** Keeps the account's spans. A process has at most one open span in each slot, such as its role or its liveness. */
import type { Micros } from "../../base/units.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { Span, SpanContent } from "../../trace/spans.ts";
import type { TrackedMap } from "../../trace/tracked-map.ts";
import { Intervals, type IntervalsState } from "./intervals.ts";

export type SpansState = IntervalsState<Span>;

export class Spans {
  readonly kept: TrackedMap<number, Span>;
  readonly #intervals: Intervals<Span>;

  constructor(state: SpansState, limit: number) {
    this.#intervals = new Intervals(state, limit);
    this.kept = this.#intervals.kept;
  }

  openIn(process: ProcessId, slot: string): Span | undefined {
    return this.#intervals.openIn(`${process} ${slot}`);
  }

  /** Ends the slot's span and begins the next one, unless the state is unchanged. Null leaves the slot empty. */
  set(process: ProcessId, slot: string, next: SpanContent | null, at: Micros, event: number): void {
    const last = this.openIn(process, slot);
    if ((["kind", "term", "other", "text"] as const).every((field) => last?.[field] === next?.[field])) return;
    const key = `${process} ${slot}`;
    this.#intervals.close(key, { to: at, ended: event });
    if (next !== null) this.#intervals.open(key, { process, ...next, from: at, began: event, ended: 0 });
  }

  state(): SpansState {
    return this.#intervals.state();
  }
}
