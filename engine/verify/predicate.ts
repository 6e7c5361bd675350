/** Statements about one simulation state. They trigger faults, and `temporal.ts` turns them into properties. */
import type { Bytes } from "../systems/etcd/core/api/bytes.ts";
import type { ProcessId } from "../bus/command.ts";
import type { LockClaim, ProcessStatus, State } from "./state.ts";

export type Predicate =
  | { readonly is: "not"; readonly predicate: Predicate }
  | { readonly is: "all" | "any"; readonly predicates: readonly Predicate[] }
  /** There is a leader; a quorum is running and connected; a member is requesting votes. */
  | { readonly is: "leader" | "quorum" | "election" }
  | { readonly is: "status"; readonly process: ProcessId; readonly status: ProcessStatus }
  | { readonly is: "role"; readonly process: ProcessId; readonly role: "leader" | "follower" }
  /** The etcd key exists, with this value if one is given. */
  | { readonly is: "key"; readonly key: Bytes; readonly value?: Bytes }
  /** Default: any lock, and any client. `lost` applies only to a client that held the lock. */
  | { readonly is: "lock"; readonly state: LockClaim["state"]; readonly lock?: string; readonly client?: ProcessId };

export const not = (predicate: Predicate): Predicate => ({ is: "not", predicate });

export function holds(predicate: Predicate, state: State): boolean {
  switch (predicate.is) {
    case "not":
      return !holds(predicate.predicate, state);
    case "all":
      return predicate.predicates.every((one) => holds(one, state));
    case "any":
      return predicate.predicates.some((one) => holds(one, state));
    case "leader":
      return state.leader !== null;
    case "quorum":
      return state.hasQuorum;
    case "election":
      return state.members.some(
        ({ status, role }) => status === "running" && (role === "candidate" || role === "pre-candidate"),
      );
    case "status":
      return state.processes.get(predicate.process)?.status === predicate.status;
    case "role": {
      if (predicate.role === "leader") return state.leader === predicate.process;
      const member = state.processes.get(predicate.process);
      return member?.role === "follower" && member.status === "running";
    }
    case "key": {
      const value = state.value(predicate.key);
      return value !== undefined && value === (predicate.value ?? value);
    }
    case "lock":
      return state.clients.claims().some((claim) => matches(claim, predicate));
  }
}

function matches(
  claim: LockClaim,
  { state, lock = claim.lock, client = claim.client }: Predicate & { is: "lock" },
): boolean {
  if (claim.state !== state || claim.client !== client || (state === "lost" && claim.heldAt === null)) return false;
  return lock === claim.lock || lock === `${claim.lock}/`;
}
