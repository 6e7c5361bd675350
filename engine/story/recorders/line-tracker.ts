/** Follows the clients of a user's program through its source. The view forgets a client's line when it crashes or ends. */
import { lineOfStep } from "../../labs/own/source.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { TraceEvent } from "../../bus/events.ts";

interface Position {
  /** The lines of the unfinished threads, in the order in which they last moved. */
  readonly threads: Map<string, number>;
  last: number | null;
  threwAt: number | null;
}

export class LineTracker {
  readonly #positions = new Map<ProcessId, Position>();

  add({ process, event }: TraceEvent): void {
    if (process === null) return;
    if (event.type === "booted") this.#positions.delete(process);
    if (event.type === "program-failed") this.#positionOf(process).threwAt = event.line || null;
    if (event.type !== "program-step") return;
    const position = this.#positionOf(process);
    const line = lineOfStep(event.step ?? "");
    position.threads.delete(event.thread);
    if (line !== null) position.threads.set(event.thread, line);
    position.last = [...position.threads.values()].at(-1) ?? position.last;
  }

  /** The line of the client's latest step, which may be a background task's. Null before the client has started. */
  lineOf(client: ProcessId): number | null {
    const { threwAt, last } = this.#positionOf(client);
    return threwAt ?? last;
  }

  #positionOf(client: ProcessId): Position {
    const position = this.#positions.get(client) ?? { threads: new Map(), last: null, threwAt: null };
    this.#positions.set(client, position);
    return position;
  }
}
