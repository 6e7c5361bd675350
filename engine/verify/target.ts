/** The processes that a fault applies to. A target is resolved when the fault is injected. */
import type { ProcessId } from "../sim/command.ts";
import type { State } from "./state.ts";

export type FaultTarget =
  | "leader"
  | "last-elected"
  | "follower"
  | "followers"
  | "members"
  | "holder"
  | "clients"
  | "all"
  | { readonly process: ProcessId }
  | { readonly client: string }
  | { readonly union: readonly FaultTarget[] };

export function resolve(target: FaultTarget, state: State): readonly ProcessId[] {
  if (typeof target === "object") {
    if ("union" in target) return [...new Set(target.union.flatMap((one) => resolve(one, state)))];
    return "process" in target ? [target.process] : state.clients.named(target.client);
  }
  const { leader, lastElected, members, clients } = state;
  switch (target) {
    case "leader":
      return leader === null ? [] : [leader];
    case "last-elected":
      return lastElected === null ? [] : [lastElected];
    case "follower":
      return resolve("followers", state).slice(0, 1);
    case "followers":
      return leader === null
        ? []
        : members.filter(({ id, status }) => id !== leader && status === "running").map(({ id }) => id);
    case "members":
      return members.map(({ id }) => id);
    case "holder":
      return [...new Set(clients.claims().flatMap((claim) => (claim.state === "holds" ? [claim.client] : [])))];
    case "clients":
      return clients.ids;
    case "all":
      return [...resolve("members", state), ...clients.ids];
  }
}

/** The targets of a repair. A stopped member has no role, so its last role before stopping is used. */
export function resolveStopped(target: FaultTarget, state: State, status: "paused" | "down"): readonly ProcessId[] {
  if (typeof target === "object" && "union" in target)
    return [...new Set(target.union.flatMap((one) => resolveStopped(one, state, status)))];
  if (target !== "leader" && target !== "follower" && target !== "followers")
    return resolve(target, state).filter((id) => state.processes.get(id)?.status === status);
  const stopped = state.members.filter((one) => one.status === status && one.wasLeader === (target === "leader"));
  return stopped.slice(0, target === "follower" ? 1 : undefined).map(({ id }) => id);
}
