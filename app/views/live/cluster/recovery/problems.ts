/** Detects the problems that a cluster cannot recover from without an operator. */
import {
  isDown,
  isQuorum,
  MEMBERS_MAX,
  type MemberView,
  type ProcessId,
  placeIn,
} from "../../../../../engine/index.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { confOf, storedConfOf } from "../../../../shared/view/facts.ts";

export type RecoveryProblem =
  /** A member has lost its disk, and with it its votes and log. */
  | { readonly is: "disk-lost"; readonly id: ProcessId }
  /** Such a member has been removed, and its machine can rejoin. */
  | { readonly is: "removed"; readonly id: ProcessId }
  /** `survivor`: the serving member that has applied the most. `forGood`: no restart can restore a quorum. */
  | { readonly is: "majority-lost"; readonly survivor: ProcessId | null; readonly forGood: boolean }
  /** A cluster restored from a backup has fewer members than the run started with. */
  | { readonly is: "small"; readonly id: ProcessId }
  | { readonly is: "full" };

const MACHINES = Array.from({ length: MEMBERS_MAX }, (_, i) => `n${i + 1}` as ProcessId);

const isUp = (member: MemberView | undefined): boolean => member !== undefined && !isDown(member.liveness);

/** The configured members that were never started. A member with an unreachable address has no machine to start. */
export function unstarted(view: Mirror): readonly ProcessId[] {
  const conf = storedConfOf(view);
  const isMissing = (id: ProcessId): boolean => !view.members.has(id) && !view.recovery.lost.includes(id);
  return conf === null ? [] : MACHINES.filter((id) => placeIn(conf, id) !== "outside" && isMissing(id));
}

/** @param size how many members the run began with */
export function problemsOf(view: Mirror, size: number): readonly RecoveryProblem[] {
  const { members, recovery, etcd } = view;
  const majority = lostMajority(view);
  if (majority !== null) return [majority];
  const conf = confOf(view);
  const problems = recovery.lost.flatMap((id): RecoveryProblem[] => {
    if (placeIn(conf, id) !== "outside") return [{ is: "disk-lost", id }];
    return members.has(id) ? [{ is: "removed", id }] : [];
  });
  const stores = [...(etcd?.members.values() ?? [])];
  const counts = (id: ProcessId): boolean => isUp(members.get(id)) && placeIn(conf, id) !== "outside";
  if (stores.some(({ id, alarms }) => counts(id) && alarms.includes("NOSPACE"))) problems.push({ is: "full" });
  const free = MACHINES.find((id) => !members.has(id));
  if (recovery.restoreCount > 0 && members.size < size && unstarted(view).length === 0 && free !== undefined)
    problems.push({ is: "small", id: free });
  return problems;
}

function lostMajority(view: Mirror): RecoveryProblem | null {
  const { members, recovery } = view;
  const conf = storedConfOf(view);
  if (conf === null) return recovery.lost.length > 0 ? { is: "majority-lost", survivor: null, forGood: true } : null;
  const waiting = unstarted(view);
  const whole = [...members.values()].filter(({ id }) => !recovery.lost.includes(id));
  const suffice = (some: readonly MemberView[]): boolean =>
    isQuorum(conf, (id) => waiting.includes(id) || some.some((member) => member.id === id));
  if (suffice(whole.filter(isUp))) return null;
  const serves = ({ id, liveness }: MemberView): boolean =>
    liveness === "running" && !view.etcd?.members.get(id)?.isStarting;
  const [best] = whole.filter(serves).sort((a, b) => b.applied - a.applied);
  return { is: "majority-lost", survivor: best?.id ?? null, forGood: !suffice(whole) };
}
