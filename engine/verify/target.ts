/** The processes that a fault applies to. A target is resolved when the fault is injected. */
import type { ProcessId } from "../sim/command.ts";
import type { State } from "./state.ts";

export type Target =
  | "leader"
  | "last-elected"
  | "follower"
  | "followers"
  | "members"
  | "holder"
  | "clients"
  | "all"
  | { readonly process: ProcessId }
  | { readonly client: string };

export function resolve(target: Target, state: State): readonly ProcessId[] {
  if (typeof target === "object") return "process" in target ? [target.process] : state.clients.named(target.client);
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
