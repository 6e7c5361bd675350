/** Listens to a rerun and uses marks (see `marks.ts`) to match its messages to those of the original run. */
import type { Micros } from "../base/units.ts";
import type { MessageId } from "../bus/command.ts";
import type { TraceEvent } from "../bus/events.ts";
import { type MessageMark, type Sent, signatureKey, signatureOf } from "./marks.ts";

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
  seek(originalId: MessageId, mark: MessageMark): void {
    const signature = signatureKey(mark);
    this.#sought.set(`${signature} ${(this.#counts.get(signature) ?? 0) + mark.count}`, originalId);
  }

  /** The arrival time, or null if the message has not been found, is held or stalled, or was lost. */
  arrivalOf(originalId: MessageId): Micros | null {
    return this.#arrivals.get(this.found.get(originalId) ?? 0) ?? null;
  }

  add(traced: TraceEvent): void {
    const { event } = traced;
    if (event.type === "sent") this.#onSend(traced, event);
    else if (event.type === "released") this.#arrivals.set(event.message, event.arrivesAt);
    else if (event.type === "held" || event.type === "stalled" || event.type === "lost")
      this.#arrivals.delete(event.message);
  }

  #onSend(traced: TraceEvent, event: Sent): void {
    const signature = signatureKey(signatureOf(traced, event));
    const count = (this.#counts.get(signature) ?? 0) + 1;
    this.#counts.set(signature, count);
    const originalId = this.#sought.get(`${signature} ${count}`);
    if (originalId === undefined) return;
    this.found.set(originalId, event.message);
    this.#arrivals.set(event.message, event.arrivesAt);
  }
}
