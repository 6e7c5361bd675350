/** Finds the client slots that a new process must avoid, because their links carry a fault aimed at another process. */
import { isEqual } from "../base/share.ts";
import type { LinkQuality, ProcessId } from "../bus/command.ts";
import type { LinkCondition } from "../bus/network.ts";
import { SLOTS } from "../systems/etcd/external/view.ts";
import { type Action, targetsOf } from "../verify/fault.ts";
import type { State } from "../verify/state.ts";
import { isClient, resolve } from "../verify/target.ts";

/** The slots with a link that is cut, or whose quality is not the usual one. */
export function impairedSlots(links: Iterable<LinkCondition>, usual: LinkQuality): ProcessId[] {
  const impaired = [...links].filter(({ cut, quality }) => cut || (quality !== usual && !isEqual(quality, usual)));
  return SLOTS.filter((slot) => impaired.some(({ from, to }) => from === slot || to === slot));
}

/** The slots that an action names through one client. A fault on `every client` also applies to new processes. */
export function targetedSlots(action: Action, state: State, caller?: ProcessId): readonly ProcessId[] {
  const clients = targetsOf(action).filter((one) => isClient(one) && one !== "clients");
  return resolve({ union: clients }, state, caller);
}
