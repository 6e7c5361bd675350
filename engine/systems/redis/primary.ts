/** Several servers may act as primaries, or none. This chooses the one whose key decides who holds the lock. */
import type { ProcessId } from "../../bus/command.ts";
import type { AnyEvent } from "../../bus/events.ts";

export interface Primacy {
  /** It stays after a crash, until another server takes over. Null before any server has started. */
  readonly primary: ProcessId | null;
  /** The servers that are up and take writes. */
  readonly acting: readonly ProcessId[];
  /** The server that the sentinel has chosen last. Null until its first failover. */
  readonly chosen: ProcessId | null;
}

export const NO_PRIMACY: Primacy = { primary: null, acting: [], chosen: null };

/**
 * A primary that the sentinel has replaced does not decide again, even if it restarts or outlives its successor.
 * @param fallsBack whether it does decide once its successor is gone, as in runs of older engines
 */
export function primacyAfter(before: Primacy, server: ProcessId, event: AnyEvent, fallsBack: boolean): Primacy {
  // The sentinel may choose a server that already acts as a primary, and that reports no change of role.
  if (event.type === "sentinel-switch") {
    if (!fallsBack) return { ...before, primary: event.to, chosen: event.to };
    return before.acting.includes(event.to) ? { ...before, primary: event.to } : before;
  }
  // A sentinel that crashes after it has saved its choice never announces the switch.
  if (event.type === "sentinel-loaded" && !fallsBack && event.primary !== before.chosen)
    return { ...before, primary: event.primary, chosen: event.primary };
  if (event.type !== "redis-role" && event.type !== "crashed") return before;
  const isPrimary = event.type === "redis-role" && event.role === "primary";
  const acting = [...before.acting.filter((id) => id !== server), ...(isPrimary ? [server] : [])];
  const { primary, chosen } = before;
  if (isPrimary && event.why.rule === "replicaof") return { primary: server, acting, chosen };
  // A promotion that the sentinel did not complete, or did not order, has not replaced the sentinel's choice.
  const fallback = acting.findLast((id) => chosen === null || id === chosen);
  return { primary: acting.find((id) => id === primary) ?? fallback ?? primary, acting, chosen };
}
