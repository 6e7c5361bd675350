/** The processes that a fault applies to. A target is resolved when the fault is injected. */
import type { ProcessId } from "../bus/command.ts";
import type { LockClaim, State } from "./state.ts";

export type FaultTarget =
  | "leader"
  | "last-elected"
  | "follower"
  | "followers"
  | "members"
  | "holder"
  | "waiter"
  | "waiters"
  /** The client whose call fired the trigger. */
  | "caller"
  | "clients"
  | "all"
  | { readonly process: ProcessId }
  | { readonly client: string }
  | { readonly union: readonly FaultTarget[] };

const CLIENT_TARGETS: readonly FaultTarget[] = ["holder", "waiter", "waiters", "caller", "clients"];

export function partsOf(target: FaultTarget): readonly FaultTarget[] {
  return typeof target === "object" && "union" in target ? target.union : [target];
}

/** Whether the target names only clients. */
export function isClient(target: FaultTarget): boolean {
  return partsOf(target).every((one) => CLIENT_TARGETS.includes(one) || (typeof one === "object" && "client" in one));
}

export function resolve(target: FaultTarget, state: State, caller?: ProcessId): readonly ProcessId[] {
  if (typeof target === "object") {
    if ("union" in target) return [...new Set(target.union.flatMap((one) => resolve(one, state, caller)))];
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
    case "waiter":
    case "waiters":
      return [...new Set(claimsOf(target, state).map(({ client }) => client))];
    case "caller":
      return caller === undefined ? [] : [caller];
    case "clients":
      return clients.ids;
    case "all":
      return [...resolve("members", state), ...clients.ids];
  }
}

/**
 * The leases of the target's clients. For a holder or a waiter, that is the lease of its lock key if it has one, because
 * the threads of one process can be in different places of a queue.
 */
export function resolveLeases(
  target: FaultTarget,
  state: State,
  caller?: ProcessId,
): { readonly client: ProcessId; readonly lease: string }[] {
  const owners = partsOf(target).flatMap((one): readonly Pick<LockClaim, "client" | "lease">[] =>
    one === "holder" || one === "waiter" || one === "waiters"
      ? claimsOf(one, state)
      : resolve(one, state, caller).map((client) => ({ client })),
  );
  return owners.flatMap(({ client, lease: own }) =>
    (own === undefined ? (state.clients.leasesOf?.(client) ?? []) : [own]).map((lease) => ({ client, lease })),
  );
}

/** "A waiter" is the first one, but preferably not a process that also holds a lock. */
function claimsOf(target: "holder" | "waiter" | "waiters", { clients }: State): readonly LockClaim[] {
  const holders = clients.claims().filter(({ state }) => state === "holds");
  if (target === "holder") return holders;
  const waiters = clients.claims().filter(({ state }) => state === "waits");
  if (target === "waiters") return waiters;
  const first = waiters.find(({ client }) => holders.every((holder) => holder.client !== client)) ?? waiters[0];
  return first === undefined ? [] : [first];
}

/** The targets of a repair. A stopped member has no role, so its last role before stopping is used. */
export function resolveStopped(
  target: FaultTarget,
  state: State,
  status: "paused" | "down",
  caller?: ProcessId,
): readonly ProcessId[] {
  if (typeof target === "object" && "union" in target)
    return [...new Set(target.union.flatMap((one) => resolveStopped(one, state, status, caller)))];
  if (target === "holder" || target === "waiter" || target === "waiters") return stoppedClients(target, state, status);
  if (target !== "leader" && target !== "follower" && target !== "followers")
    return resolve(target, state, caller).filter((id) => state.processes.get(id)?.status === status);
  const stopped = state.members.filter((one) => one.status === status && one.wasLeader === (target === "leader"));
  return stopped.slice(0, target === "follower" ? 1 : undefined).map(({ id }) => id);
}

/** A client often loses its place while it is stopped, so a lost claim counts as what it was before. */
function stoppedClients(target: "holder" | "waiter" | "waiters", state: State, status: "paused" | "down"): ProcessId[] {
  const stopped = state.clients
    .claims()
    .filter(({ client }) => state.processes.get(client)?.status === status)
    .filter(
      (claim) => (claim.state === "lost" ? claim.heldAt !== null : claim.state === "holds") === (target === "holder"),
    );
  return [...new Set(stopped.map(({ client }) => client))].slice(0, target === "waiter" ? 1 : undefined);
}
