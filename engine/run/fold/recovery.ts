/** Tracks lost disks and restores from backup, so that the page can offer recovery actions. */
import type { ProcessId } from "../../bus/command.ts";
import type { AnyEvent } from "../../bus/events.ts";
import type { MemberView, RecoveryView } from "../../trace/view.ts";

export const NO_RECOVERY: RecoveryView = { lost: [], restoreCount: 0 };

/** @param member the view of the event's member, before the event */
export function recoveryAfter(recovery: RecoveryView, member: MemberView, event: AnyEvent): RecoveryView {
  const { id, role, conf } = member;
  switch (event.type) {
    case "wiped":
    case "corrupted":
    case "retired":
      return recovery.lost.includes(id) ? recovery : { ...recovery, lost: [...recovery.lost, id] };
    // The member has caught up from a leader that never relied on its old log.
    case "commit-advanced":
    case "snapshot-restored":
      return without(recovery, (lost) => lost === id);
    case "conf-switched":
      if (role !== "leader" || conf === null) return recovery;
      return without(recovery, (lost) => !isIn(conf, lost) && isIn(event.conf, lost));
    default:
      return recovery;
  }
}

function isIn(conf: Readonly<Record<"voters" | "learners", readonly string[]>>, id: ProcessId): boolean {
  return conf.voters.includes(id) || conf.learners.includes(id);
}

function without(recovery: RecoveryView, isRecovered: (id: ProcessId) => boolean): RecoveryView {
  return recovery.lost.some(isRecovered)
    ? { ...recovery, lost: recovery.lost.filter((id) => !isRecovered(id)) }
    : recovery;
}
