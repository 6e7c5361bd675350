/**
 * Collects the history that story expectations need beyond the final view: watch events, variables, roles and leases.
 */
import type { Micros } from "../../base/units.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { TraceEvent } from "../../bus/events.ts";
import type { LeaseFacts } from "../../systems/contract/system.ts";
import type { LabConfig } from "../../labs/config.ts";
import { systemOf } from "../../labs/systems.ts";

export interface RoleChange {
  readonly at: Micros;
  readonly process: ProcessId;
  readonly leads: boolean;
}

/** The pseudo-variable under which a client's state changes are recorded. No program uses this name. */
export const STATE = "(state)";

export class CaseFacts {
  readonly roles: RoleChange[] = [];
  /** The watch events that programs received. */
  readonly notifications: { readonly at: Micros; readonly client: ProcessId | null; readonly what: string }[] = [];
  /** Each change of a program's variables or state. */
  readonly learned: {
    readonly at: Micros;
    readonly client: ProcessId | null;
    readonly name: string;
    readonly value: string | null;
  }[] = [];

  /** Null if the backing system has no leases. */
  readonly leases: LeaseFacts | null;

  constructor(lab: LabConfig) {
    this.leases = systemOf(lab).leases?.() ?? null;
  }

  add(traced: TraceEvent): void {
    const event = traced.event;
    if (event.type === "notified") this.notifications.push({ at: traced.at, client: traced.process, what: event.what });
    else if (event.type === "program-knows") this.#recordValue(traced, event.name, event.value);
    else if (event.type === "program-state") this.#recordValue(traced, STATE, event.state);
    else if (event.type === "role-changed" && traced.process !== null)
      this.roles.push({ at: traced.at, process: traced.process, leads: event.role === "leader" });
    else this.leases?.add(traced);
  }

  #recordValue({ at, process: client }: TraceEvent, name: string, value: string | null): void {
    this.learned.push({ at, client, name, value });
  }

  /** When the client's variable (or `STATE`) first had this value, or null if it never did. */
  learnedAt(client: ProcessId, name: string, value: string | null): Micros | null {
    return this.learned.find((one) => one.client === client && one.name === name && one.value === value)?.at ?? null;
  }
}
