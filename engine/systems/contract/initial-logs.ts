/** Checks the logs that a run starts with, so that a violation in the run is never the fault of its configuration. */
import type { ClusterConfig } from "./config.ts";

export const INITIAL_ENTRIES_MAX = 100;
export const INITIAL_TERM_MAX = 1_000;

/** An entry that Raft could not have written. `member` and `other` count from 0, and `index` from 1. */
export interface LogFlaw {
  readonly member: number;
  readonly index: number;
  readonly term: number;
  /** The earlier member in whose log this term follows other entries. Absent if the term is lower than the one before. */
  readonly other?: number;
}

export function flawIn(logs: readonly (readonly number[])[]): LogFlaw | null {
  // One leader writes all entries of a term, so they follow the same entries in every log.
  const starts = new Map<number, { readonly member: number; readonly before: string }>();
  for (const [member, log] of logs.entries())
    for (const [i, term] of log.entries()) {
      const previous = log[i - 1] ?? 0;
      if (term < previous) return { member, index: i + 1, term };
      if (term === previous) continue;
      const before = log.slice(0, i).join();
      const known = starts.get(term);
      if (known === undefined) starts.set(term, { member, before });
      else if (known.before !== before) return { member, index: i + 1, term, other: known.member };
    }
  return null;
}

/** @returns why the logs break the rules of Raft, or null */
export function initialLogsProblem({ members, initialLogs }: ClusterConfig): string | null {
  if (initialLogs === undefined) return null;
  if (initialLogs.length !== members) return `There are ${initialLogs.length} logs for ${members} members`;
  const flaw = flawIn(initialLogs);
  if (flaw === null) return null;
  return flaw.other === undefined
    ? `The term decreases at index ${flaw.index} of n${flaw.member + 1}`
    : `Term ${flaw.term} follows other entries on n${flaw.member + 1} than on an earlier member`;
}
