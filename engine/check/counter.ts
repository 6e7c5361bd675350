/** Where programs add to a counter: each addition that was reported as done is in it, and none is in it twice. */
import type { ProcessId } from "../sim/command.ts";
import type { TraceEvent } from "../sim/events.ts";
import type { LockBreach } from "./locks.ts";

export class CounterCheck {
  /** Programs tell how many they have done under the name `added`, from the first on. */
  #added = 0;
  /** Programs that have begun and not ended, dead ones too: each may have one addition under way. */
  #open = 0;
  #last: { readonly at: number; readonly event: number; readonly client: ProcessId } | null = null;

  add({ process, event, at, id }: TraceEvent): void {
    if (event.type === "program-state")
      this.#open += Number(event.state === "acquiring") - Number(event.state === "done");
    if (event.type !== "program-knows" || event.name !== "added" || process === null) return;
    this.#added += 1;
    this.#last = { at, event: id, client: process };
  }

  /** @param value the counter's at the end */
  breaches(value: number): readonly LockBreach[] {
    const isRight = value >= this.#added && value <= this.#added + this.#open;
    return isRight || this.#last === null ? [] : [{ rule: "count", ...this.#last, other: null }];
  }
}
