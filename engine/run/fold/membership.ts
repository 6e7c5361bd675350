/** Derives who is a voter, a learner, removed, or added but not started. */
import type { ProcessId } from "../../bus/command.ts";
import type { AnyEvent } from "../../bus/events.ts";
import { isDown } from "../../bus/sim-process.ts";
import { placeIn } from "../../trace/quorum.ts";
import type { ConfView, MemberPlace, MemberView } from "../../trace/view.ts";
import type { MemberViews } from "./members.ts";

export interface MembershipState {
  readonly places: readonly MemberPlace[];
  /** The applied index of the member whose configuration they follow. */
  readonly index: number;
}

export const NO_MEMBERSHIP: MembershipState = { places: [], index: -1 };

/**
 * Follows the member that has applied the most. Members apply a change at different times, and again after a restart,
 * so the latest event may well have an old configuration.
 *
 * @param member the view of the event's member, after the event
 */
export function membershipAfter(
  before: MembershipState,
  member: MemberView,
  event: AnyEvent,
  machines: Pick<MemberViews, "all">,
): MembershipState {
  const { id, conf, applied } = member;
  if (event.type === "booted" || event.type === "retired") {
    const isStarted = event.type === "booted";
    const places = before.places.map((place) => (place.id === id ? { ...place, isStarted } : place));
    return { ...before, places };
  }
  if (event.type !== "conf-switched" || conf === null || applied <= before.index) return before;
  return { places: placesIn(conf, before, machines.all()), index: applied };
}

function placesIn(conf: ConfView, { places }: MembershipState, machines: readonly MemberView[]): MemberPlace[] {
  const ids = new Set<ProcessId>([...places.map(({ id }) => id), ...conf.voters, ...conf.learners]);
  return Array.from(ids, (id) => {
    const [last, now] = [places.find((place) => place.id === id), placeIn(conf, id)];
    const is = now === "outside" ? "removed" : now === "learner" ? now : "voter";
    const isAdded = is !== "removed" && (last?.is ?? "removed") === "removed";
    // The machine of a removed member may still be there, but it starts anew under a new id.
    const runs = machines.some((machine) => machine.id === id && !isDown(machine.liveness));
    return { id, is, isStarted: isAdded ? runs : last?.isStarted === true };
  });
}
