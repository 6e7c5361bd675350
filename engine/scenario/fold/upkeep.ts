/** Tracks lost disks and restores from backup, so that the page can offer recovery actions. */
import type { ProcessId } from "../../sim/command.ts";
import type { AnyEvent } from "../../sim/events.ts";
import type { MemberView, UpkeepView } from "../../trace/view.ts";

export const NO_UPKEEP: UpkeepView = { lost: [], foundings: 0 };

/** @param member the view of the event's member, before the event */
export function upkeepAfter(upkeep: UpkeepView, member: MemberView, event: AnyEvent): UpkeepView {
  const { id, role, conf } = member;
  switch (event.type) {
    case "wiped":
    case "corrupted":
    case "retired":
      return upkeep.lost.includes(id) ? upkeep : { ...upkeep, lost: [...upkeep.lost, id] };
    // The member has caught up from a leader that never relied on its old log.
    case "commit-advanced":
    case "snapshot-restored":
      return without(upkeep, (lost) => lost === id);
    case "conf-switched":
      if (role !== "leader" || conf === null) return upkeep;
      return without(upkeep, (lost) => !isIn(conf, lost) && isIn(event.conf, lost));
    default:
      return upkeep;
  }
}

function isIn(conf: Readonly<Record<"voters" | "learners", readonly string[]>>, id: ProcessId): boolean {
  return conf.voters.includes(id) || conf.learners.includes(id);
}

function without(upkeep: UpkeepView, isMended: (id: ProcessId) => boolean): UpkeepView {
  return upkeep.lost.some(isMended) ? { ...upkeep, lost: upkeep.lost.filter((id) => !isMended(id)) } : upkeep;
}
