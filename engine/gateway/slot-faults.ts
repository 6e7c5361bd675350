/** Finds the client slots that a new process must avoid, because their links carry a fault aimed at another process. */
import { isEqual } from "../base/share.ts";
import type { LinkQuality, ProcessId } from "../sim/command.ts";
import type { LinkCondition } from "../sim/network.ts";
import { SLOTS } from "../systems/etcd/external/view.ts";
import type { Action } from "../verify/fault.ts";
import type { State } from "../verify/state.ts";
import { resolve } from "../verify/target.ts";
import { partsOf } from "./faults/targets.ts";

/** The slots with a link that is cut, or whose quality is not the usual one. */
export function impairedSlots(links: Iterable<LinkCondition>, usual: LinkQuality): ProcessId[] {
  const impaired = [...links].filter(({ cut, quality }) => cut || (quality !== usual && !isEqual(quality, usual)));
  return SLOTS.filter((slot) => impaired.some(({ from, to }) => from === slot || to === slot));
}

/** The slots that an action names through one client. A fault on `every client` also applies to new processes. */
export function targetedSlots(action: Action, state: State): readonly ProcessId[] {
  if (!("target" in action)) return [];
  const sides = action.do === "cut" && action.from !== "others" ? [action.target, action.from] : [action.target];
  const clients = sides
    .flatMap(partsOf)
    .filter((one) => one === "holder" || (typeof one === "object" && "client" in one));
  return resolve({ union: clients }, state);
}
