/** Listens to a rerun and uses marks (see `marks.ts`) to match its messages to those of the original run. */
import type { Micros } from "../base/units.ts";
import type { MessageId } from "../sim/command.ts";
import type { TraceEvent } from "../sim/events.ts";
import { type Mark, type Sent, sortKey, sortOf } from "./marks.ts";

export class MessageFinder {
  /** Maps original message ids to ids in this run. */
  readonly found = new Map<MessageId, MessageId>();
  /** Arrival times of messages in flight, by their id in this run. */
  readonly #arrivals = new Map<MessageId, Micros | null>();
  /** Number of messages sent, by ends and kind. */
  readonly #counts = new Map<string, number>();
  /** Original ids of the messages to find, by ends, kind and ordinal. */
  readonly #sought = new Map<string, MessageId>();

  /** Starts looking for a message, counting from the current position. */
  seek(then: MessageId, mark: Mark): void {
    const sort = sortKey(mark);
    this.#sought.set(`${sort} ${(this.#counts.get(sort) ?? 0) + mark.count}`, then);
  }

  /** The arrival time, or null if the message has not been found, is held or stalled, or was lost. */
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
