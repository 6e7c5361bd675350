/** Finds the cluster's current membership configuration, and its quorums. */
import { type ConfView, type MemberView, newestConf, type ProcessId } from "../../../engine/index.ts";

export function majority(members: number): number {
  return Math.floor(members / 2) + 1;
}

/** The voter sets. A joint configuration has two, the new one first, and each needs a majority (thesis §4.3). */
export function halvesOf({ voters, votersOutgoing }: ConfView): readonly (readonly ProcessId[])[] {
  return votersOutgoing.length > 0 ? [voters, votersOutgoing] : [voters];
}

/** Whether the members that satisfy `counts` are a majority of every voter set. */
export function isQuorum(conf: ConfView, counts: (id: ProcessId) => boolean): boolean {
  return halvesOf(conf).every((half) => half.filter(counts).length >= majority(half.length));
}

type Members = ReadonlyMap<ProcessId, MemberView>;

let last: { readonly members: Members; readonly conf: ConfView | null } | null = null;

export function currentConf(members: Members): ConfView | null {
  if (last?.members === members) return last.conf;
  last = { members, conf: newestConf(members.values()) };
  return last.conf;
}
