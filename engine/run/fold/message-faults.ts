/** Adds the faults on single messages to a lock lab's account, as faults of the client that waits for them. */
import type { MessageId, ProcessId } from "../../bus/command.ts";
import type { TraceEvent } from "../../bus/events.ts";
import type { Flights } from "./flights.ts";
import type { Notes } from "./notes.ts";
import type { Spans } from "./spans.ts";

export class MessageFaults {
  readonly #clients: readonly ProcessId[];
  readonly #flights: Flights;
  readonly #spans: Spans;
  readonly #notes: Notes;

  constructor(clients: readonly ProcessId[], flights: Flights, spans: Spans, notes: Notes) {
    this.#clients = clients;
    this.#flights = flights;
    this.#spans = spans;
    this.#notes = notes;
  }

  /** Call when a message is held, released or lost, before its flight is updated. */
  add(traced: TraceEvent, message: MessageId): void {
    const flight = this.#flights.get(message);
    if (flight === undefined) return;
    const { at, id, event } = traced;
    const { from, event: sent } = flight;
    if (event.type === "lost" && event.why === "dropped" && this.#clients.includes(sent.to))
      this.#notes.add({ ...traced, process: sent.to }, "reply-lost", {});
    if (!this.#clients.includes(from)) return;
    const slot = `message ${message}`;
    if (event.type === "held") this.#notes.add(traced, "request-delayed", {});
    // A message that waited behind a cut link is released too, and has no span.
    if (event.type === "released" && this.#spans.openIn(from, slot)) this.#notes.add(traced, "request-released", {});
    this.#spans.set(from, slot, event.type === "held" ? { kind: "delayed" } : null, at, id);
  }
}
