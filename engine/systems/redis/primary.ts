/** Several servers may act as primaries, or none. This chooses the one whose key decides who holds the lock. */
import type { ProcessId } from "../../bus/command.ts";
import type { AnyEvent } from "../../bus/events.ts";

export interface Primacy {
  /** It stays after a crash, until another server takes writes. Null before any server has started. */
  readonly primary: ProcessId | null;
  /** The servers that are up and take writes. */
  readonly acting: readonly ProcessId[];
}

export const NO_PRIMACY: Primacy = { primary: null, acting: [] };

/** A former primary that restarts does not displace the one that the sentinel has promoted. */
export function primacyAfter(before: Primacy, server: ProcessId, event: AnyEvent): Primacy {
  // The sentinel may choose a server that already acts as a primary, and that reports no change of role.
  if (event.type === "sentinel-switch")
    return before.acting.includes(event.to) ? { ...before, primary: event.to } : before;
  if (event.type !== "redis-role" && event.type !== "crashed") return before;
  const isPrimary = event.type === "redis-role" && event.role === "primary";
  const acting = [...before.acting.filter((id) => id !== server), ...(isPrimary ? [server] : [])];
  if (isPrimary && event.why.rule === "replicaof") return { primary: server, acting };
  return { primary: acting.find((id) => id === before.primary) ?? acting.at(-1) ?? before.primary, acting };
}
