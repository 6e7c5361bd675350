/** Adds to a log that is behind what it has not received, not stored and not applied. */
import { isDown, linkFaultOf, type MemberView, storedUpTo } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import { cellAt } from "../../../../shared/view/entries.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import type { CellContent, LogContent } from "../../model/content.ts";
import { FAULT_WORDS } from "../../scene/fault-messages.ts";

/** A healthy follower learns of a commit a moment after its leader, and may by then lack this many entries. */
const USUAL_LAG = 2;

export function withLag(log: LogContent, view: Mirror, lang: Lang): LogContent {
  const member = view.members.get(log.id);
  const leader = view.status.leader === null ? undefined : view.members.get(view.status.leader);
  if (member === undefined || !isBehind(view, member, leader)) return log;
  const messages = FAULT_WORDS[lang];
  const { applied, lastIndex } = member;
  const durable = storedUpTo(member, view.slow, view.at, (index) => cellAt(view.logs.get(log.id), index)?.term);
  const stageOf = (index: number): NonNullable<CellContent["stage"]> =>
    index > durable ? "received" : index > applied ? "stored" : "applied";
  const cells = log.cells.map((cell): CellContent => {
    const { index } = cell;
    const stage = stageOf(index);
    const remarks = [index > durable && messages.notStored, index > applied && messages.notApplied];
    // In a log that has applied all its entries, a tag would set none of them apart.
    const endsStage = index === lastIndex ? stage !== "applied" : stage !== stageOf(index + 1);
    return { ...cell, stage, endsStage, label: [cell.label, ...remarks.filter(Boolean)].join(", ") };
  });
  const count = leader === undefined ? 0 : leader.lastIndex - sharedUpTo(view, member, leader);
  if (leader === undefined || count <= 0) return { ...log, cells };
  return { ...log, cells, missing: { count, upTo: leader.lastIndex } };
}

function isBehind(view: Mirror, { id, liveness, durable }: MemberView, leader: MemberView | undefined): boolean {
  if (isDown(liveness)) return false;
  if (view.slow.syncs.some((sync) => sync.id === id)) return true;
  const isMember = view.membership.some((place) => place.id === id && place.is !== "removed");
  if (leader === undefined || leader.id === id || !isMember) return false;
  const hasFault = liveness === "paused" || linkFaultOf(view, { from: leader.id, to: id }) !== null;
  return hasFault || leader.commit - durable > USUAL_LAG;
}

/** The last index at which the two logs agree. Entries that are no longer in the view have long been committed. */
function sharedUpTo({ logs }: Mirror, member: MemberView, leader: MemberView): number {
  const conflicts = (index: number): boolean => {
    const [own, wanted] = [member, leader].map(({ id }) => cellAt(logs.get(id), index));
    return own !== undefined && wanted !== undefined && own.term !== wanted.term;
  };
  let index = Math.min(member.lastIndex, leader.lastIndex);
  while (conflicts(index)) index -= 1;
  return index;
}
