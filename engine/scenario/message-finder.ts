/** Listens to a run that is told anew, and knows which of its messages stand for those of the first telling. */
import type { Micros } from "../base/units.ts";
import type { MessageId } from "../sim/command.ts";
import type { TraceEvent } from "../sim/events.ts";
import { type Mark, type Sent, sortKey, sortOf } from "./marks.ts";

export class MessageFinder {
  /** Today's number of each message that was found, by its number then. */
  readonly found = new Map<MessageId, MessageId>();
  /** When each of those will arrive, by today's number, while it moves. */
  readonly #arrivals = new Map<MessageId, Micros | null>();
  /** How many of each sort were sent. */
  readonly #counts = new Map<string, number>();
  /** By sort and count. */
  readonly #sought = new Map<string, MessageId>();

  /** Counts from here on. */
  seek(then: MessageId, mark: Mark): void {
    const sort = sortKey(mark);
    this.#sought.set(`${sort} ${(this.#counts.get(sort) ?? 0) + mark.count}`, then);
  }

  /** Null while it is not found, stands still, or is gone. */
  arrivalOf(then: MessageId): Micros | null {
    return this.#arrivals.get(this.found.get(then) ?? 0) ?? null;
  }

  add(traced: TraceEvent): void {
    const { event } = traced;
    if (event.type === "sent") this.#sent(traced, event);
    else if (event.type === "released") this.#arrivals.set(event.message, event.arrivesAt);
    else if (event.type === "held" || event.type === "stalled" || event.type === "lost")
      this.#arrivals.delete(event.message);
  }

  #sent(traced: TraceEvent, event: Sent): void {
    const sort = sortKey(sortOf(traced, event));
    const count = (this.#counts.get(sort) ?? 0) + 1;
    this.#counts.set(sort, count);
    const then = this.#sought.get(`${sort} ${count}`);
    if (then === undefined) return;
    this.found.set(then, event.message);
    this.#arrivals.set(event.message, event.arrivesAt);
  }
}
