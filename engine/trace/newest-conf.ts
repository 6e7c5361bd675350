import { isDown } from "../sim/sim-process.ts";
import type { ConfView, MemberView } from "./view.ts";

/** The configuration of the leader, or else of the most up-to-date member. */
export function newestConf(members: Iterable<MemberView>): ConfView | null {
  let best: MemberView | null = null;
  for (const member of members)
    if (member.conf !== null && member.conf.voters.length > 0 && (best === null || isAhead(member, best)))
      best = member;
  return best?.conf ?? null;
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
