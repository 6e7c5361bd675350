/** Converts the Raft peer's events into the replica's trace events. */
import type { Micros } from "../base/units.ts";
import type { RaftEvent } from "../raft/events.ts";
import type { Persist } from "../raft/peer.ts";
import type { EntryId } from "../raft/types.ts";
import type { LogCommand } from "./command.ts";
import { shownOf } from "./envelope.ts";
import type { ReplicaEvent } from "./events.ts";

/** Wraps `emit`, adding labels to entries and converting timers from ticks to time with `until`. */
export function translateEvents(
  emit: (event: ReplicaEvent) => void,
  label: (command: LogCommand) => string,
  until: (ticks: number) => Micros,
): (event: RaftEvent) => void {
  return (event) => {
    switch (event.type) {
      case "entries-appended":
        return emit({ type: "entries-shown", entries: event.entries.map((entry) => shownOf(entry, label)) });
      case "election-timer-reset":
        return emit({ type: "timer-set", timer: "election", firesIn: until(event.timeoutTicks - event.elapsedTicks) });
      case "heartbeat-timer-reset":
        return emit({ type: "timer-set", timer: "heartbeat", firesIn: until(event.timeoutTicks) });
      case "apply-handed-out":
        return;
      default:
        return emit(event);
    }
  };
}

export function persistBegun({ hardState, entries, snapshot }: Persist): ReplicaEvent {
  const [first, last] = [entries[0], entries.at(-1)];
  const span = first === undefined || last === undefined ? null : { first: idOf(first), last: idOf(last) };
  return { type: "persist-begun", hardState, entries: span, snapshot: snapshot?.last ?? null };
}

function idOf({ term, index }: EntryId): EntryId {
  return { term, index };
}
