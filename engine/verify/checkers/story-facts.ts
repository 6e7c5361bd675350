/** What a story may be judged by besides its last view: told as it happened, by the servers and the programs. */
import type { Micros } from "../../base/units.ts";
import type { ProcessId } from "../../sim/command.ts";
import type { TraceEvent } from "../../sim/events.ts";
import type { LeaseFacts } from "../../systems/contract/system.ts";
import type { LabConfig } from "../../labs/config.ts";
import { systemOf } from "../../labs/systems.ts";

export interface RoleChange {
  readonly at: Micros;
  readonly process: ProcessId;
  readonly leads: boolean;
}

/** Under this name a client's state is among what it learned: no program gives anything that name. */
export const STATE = "(state)";

export class StoryFacts {
  readonly roles: RoleChange[] = [];
  /** Events of watches that came to programs. */
  readonly told: { readonly at: Micros; readonly client: ProcessId | null; readonly what: string }[] = [];
  /** When programs came to know something, and into which state. */
  readonly learned: {
    readonly at: Micros;
    readonly client: ProcessId | null;
    readonly name: string;
    readonly value: string | null;
  }[] = [];

  /** Null where its system has none. */
  readonly leases: LeaseFacts | null;

  constructor(lab: LabConfig) {
    this.leases = systemOf(lab).leases?.() ?? null;
  }

  add(traced: TraceEvent): void {
    const told = traced.event;
    if (told.type === "notified") this.told.push({ at: traced.at, client: traced.process, what: told.what });
    else if (told.type === "program-knows") this.#learns(traced, told.name, told.value);
    else if (told.type === "program-state") this.#learns(traced, STATE, told.state);
    else if (told.type === "role-changed" && traced.process !== null)
      this.roles.push({ at: traced.at, process: traced.process, leads: told.role === "leader" });
    else this.leases?.add(traced);
  }

  #learns({ at, process: client }: TraceEvent, name: string, value: string | null): void {
    this.learned.push({ at, client, name, value });
  }

  /** When a client first came to know that, or into that state (`STATE`); null: never. */
  learnedAt(client: ProcessId, name: string, value: string | null): Micros | null {
    return this.learned.find((one) => one.client === client && one.name === name && one.value === value)?.at ?? null;
  }
}
