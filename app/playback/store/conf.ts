/** Finds the cluster's current membership configuration, and its quorums. */
import { type ConfView, isDown, type MemberView, type ProcessId } from "../../../engine/index.ts";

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

/** The configuration of the leader, or else of the most up-to-date member. */
export function currentConf(members: Members): ConfView | null {
  if (last?.members === members) return last.conf;
  let best: MemberView | null = null;
  for (const member of members.values())
    if (member.conf !== null && member.conf.voters.length > 0 && (best === null || isAhead(member, best)))
      best = member;
  last = { members, conf: best?.conf ?? null };
  return last.conf;
}

/** Ranks a running leader first, then running members, then by term and by applied index. */
function isAhead(a: MemberView, b: MemberView): boolean {
  const [x, y] = [rank(a), rank(b)];
  for (const [i, value] of x.entries()) if (value !== y[i]) return value > (y[i] ?? 0);
  return false;
}

function rank({ role, liveness, term, applied }: MemberView): readonly number[] {
  const up = !isDown(liveness);
  return [Number(up && role === "leader"), Number(up), term, applied];
}
