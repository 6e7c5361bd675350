/** Checks the logs that a run starts with, so that a violation in the run is never the fault of its configuration. */
import type { ClusterConfig } from "./config.ts";

export const INITIAL_ENTRIES_MAX = 100;
export const INITIAL_TERM_MAX = 1_000;

/** @returns why the logs break the rules of Raft, or null */
export function initialLogsProblem({ members, initialLogs }: ClusterConfig): string | null {
  if (initialLogs === undefined) return null;
  if (initialLogs.length !== members) return `There are ${initialLogs.length} logs for ${members} members`;
  // One leader writes all entries of a term, so they follow the same entries in every log.
  const beforeTerm = new Map<number, string>();
  for (const [member, log] of initialLogs.entries())
    for (const [i, term] of log.entries()) {
      const previous = log[i - 1] ?? 0;
      if (term < previous) return `The term decreases at index ${i + 1} of n${member + 1}`;
      if (term === previous) continue;
      const before = log.slice(0, i).join();
      if ((beforeTerm.get(term) ?? before) !== before)
        return `Term ${term} follows other entries on n${member + 1} than on an earlier member`;
      beforeTerm.set(term, before);
    }
  return null;
}
