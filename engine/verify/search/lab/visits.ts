/** Records each time that a client reaches a step, and what the step then does. These visits are the sites of faults. */
import type { Micros } from "../../../base/units.ts";
import { RESOURCE } from "../../../labs/config.ts";
import type { ProcessId } from "../../../bus/command.ts";
import type { TraceEvent } from "../../../bus/events.ts";
import type { System } from "../../../systems/contract/system.ts";

export interface Visit {
  readonly client: ProcessId;
  readonly step: string;
  /** Counts this client's visits to this step, from 1. */
  readonly nth: number;
  readonly at: Micros;
  /** Null if the thread was still at the step when the run ended. */
  leftAt: Micros | null;
  /** Whether the client believed that it held the lock. */
  readonly believes: boolean;
  request: string | null;
  awaitsReply: boolean;
}

/** A thread's current visit and the one before it, which may have ended in the round that sends its request. */
type Recent = readonly [Visit | undefined, Visit | undefined];

export const visitKey = (client: ProcessId, step: string): string => `${client} ${step}`;

export class VisitRecorder {
  readonly visits: Visit[] = [];
  readonly #callIn: System["callIn"];
  readonly #stepTime: Micros;
  readonly #threads = new Map<ProcessId, Map<string, Recent>>();

  constructor(callIn: System["callIn"], stepTime: Micros) {
    this.#callIn = callIn;
    this.#stepTime = stepTime;
  }

  /** @param visit undefined if the thread has ended */
  onArrival(client: ProcessId, thread: string, at: Micros, visit?: Visit): void {
    const threads = this.#threads.get(client) ?? new Map<string, Recent>();
    const [last] = threads.get(thread) ?? [];
    if (last !== undefined) last.leftAt = at;
    this.#threads.set(client, threads.set(thread, [visit, last]));
    if (visit !== undefined) this.visits.push(visit);
  }

  add({ at, process, event }: TraceEvent): void {
    if (process === null || (event.type !== "program-step" && event.type !== "sent")) return;
    const threads = this.#threads.get(process);
    if (threads === undefined) return;
    if (event.type === "program-step") {
      const [visit] = threads.get(event.thread) ?? [];
      if (visit !== undefined && event.waits === "answer") visit.awaitsReply = true;
    } else if (event.segment?.part === "data") {
      const visit = this.#senderOf(
        [...threads.values()].flat().filter((one) => one !== undefined),
        at,
      );
      const { name, number } = this.#callIn(event.segment.data);
      // A message to a server without a call number is part of a handshake.
      if (visit !== undefined && (number !== null || event.to === RESOURCE)) visit.request = name;
    }
  }

  /** A step sends its request when it acts, or once the library has connected. */
  #senderOf(recent: readonly Visit[], now: Micros): Visit | undefined {
    const acting = recent.filter(({ at }) => at < now && at + this.#stepTime === now);
    if (acting.length > 0) return acting.find(({ awaitsReply }) => awaitsReply) ?? acting[0];
    return recent.find(({ awaitsReply, leftAt, request }) => awaitsReply && leftAt === null && request === null);
  }
}
