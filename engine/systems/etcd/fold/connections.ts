/** Tracks the member that each client talks to. Requests alone do not show it, because renewals use a stream. */
import type { ProcessId } from "../../../sim/command.ts";
import type { TraceEvent } from "../../../sim/events.ts";
import { TrackedMap } from "../../../trace/tracked-map.ts";
import type { ConnectionView } from "../view.ts";

export class ConnectionTracker {
  readonly kept: TrackedMap<ProcessId, ConnectionView>;

  constructor(connections: readonly ConnectionView[]) {
    this.kept = new TrackedMap(connections);
  }

  add({ process, event }: TraceEvent): void {
    if (process === null) return;
    if (event.type === "crashed" || event.type === "panicked" || event.type === "retired") {
      for (const { id, member } of this.kept.all()) if (id === process || member === process) this.kept.remove(id);
      return;
    }
    if (event.type !== "sent" || event.segment === null || !process.startsWith("c") || !event.to.startsWith("n"))
      return;
    const isCurrent = this.kept.get(process)?.member === event.to;
    if (event.segment.part === "close" && isCurrent) this.kept.remove(process);
    if (event.segment.part === "data" && !isCurrent && event.lost === null)
      this.kept.put({ id: process, member: event.to });
  }
}
