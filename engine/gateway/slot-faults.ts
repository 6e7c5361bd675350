/** The client slots whose links still carry a fault that was aimed at one client. */
import { type LinkEnds, linkKey, type LinkQuality, type ProcessId } from "../sim/command.ts";
import type { TraceEvent } from "../sim/events.ts";
import type { Action } from "../verify/fault.ts";
import type { State } from "../verify/state.ts";
import { resolve } from "../verify/target.ts";
import { partsOf } from "./faults/targets.ts";

export class SlotFaults {
  readonly #usual: LinkQuality;
  readonly #onTarget: (slot: ProcessId) => void;
  readonly #targeted = new Set<ProcessId>();
  readonly #impaired = new Map<string, LinkEnds>();

  constructor(usual: LinkQuality, onTarget: (slot: ProcessId) => void) {
    this.#usual = usual;
    this.#onTarget = onTarget;
  }

  has(slot: ProcessId): boolean {
    return this.#targeted.has(slot);
  }

  injected(action: Action, state: State): void {
    if (!("target" in action)) return;
    const sides = action.do === "cut" && action.from !== "others" ? [action.target, action.from] : [action.target];
    const clients = sides
      .flatMap(partsOf)
      .filter((one) => one === "holder" || (typeof one === "object" && "client" in one));
    for (const slot of resolve({ union: clients }, state)) {
      this.#targeted.add(slot);
      this.#onTarget(slot);
    }
  }

  add({ event }: TraceEvent): void {
    if (event.type === "link") this.#set("slow", [event.link], event.quality.latencyMax !== this.#usual.latencyMax);
    else if (event.type === "cut" || event.type === "mended") this.#set("cut", event.links, event.type === "cut");
  }

  #set(kind: string, links: readonly LinkEnds[], isImpaired: boolean): void {
    for (const link of links) {
      if (isImpaired) this.#impaired.set(`${kind} ${linkKey(link)}`, link);
      else this.#impaired.delete(`${kind} ${linkKey(link)}`);
    }
    const ends = new Set([...this.#impaired.values()].flatMap(({ from, to }) => [from, to]));
    for (const slot of this.#targeted) if (!ends.has(slot)) this.#targeted.delete(slot);
  }
}
