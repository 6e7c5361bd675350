/** Reads the view model from the mirrored state of a live run. */
import type { Micros } from "../../../engine/index.ts";
import { committedOf, type RunView, type Topic } from "../playback.ts";
import { leaderOrPrimary, runsRaft } from "../store/selectors.ts";
import type { Mirror } from "../store/mirror.ts";

/** How many of the latest notes can raise a topic. */
const RECENT_NOTES = 12;

export function viewOf(mirror: Mirror, at: Micros): RunView {
  const { lab, leaderships, violation } = mirror;
  const isOpen = ({ from, to }: { readonly from: Micros; readonly to: Micros | null }): boolean =>
    from <= at && at < (to ?? at + 1);
  const leadership = leaderships.findLast(isOpen);
  const primary = leaderOrPrimary(mirror) === null ? undefined : lab?.primaries.findLast(isOpen);
  return {
    leader: { id: leadership?.leader ?? primary?.server ?? null, term: leadership?.term ?? null },
    clients: lab?.clients.map(({ id }) => id) ?? [],
    lock: lab && {
      holds: lab.held.findLast(isOpen)?.client ?? null,
      believes: lab.believed
        .filter((hold) => isOpen(hold) && hold.otherLock !== true)
        .flatMap(({ client }) => client ?? []),
    },
    committed: committedOf(mirror.members.values()),
    violation: violation === null || violation.at > at ? null : violation.rule,
  };
}

export function changeTimesOf({ leaderships, lab }: Mirror): Micros[] {
  const spans = [...leaderships, ...(lab === null ? [] : [...lab.primaries, ...lab.held, ...lab.believed])];
  return spans.flatMap(({ from, to }) => [from, to ?? from]).toSorted((a, b) => a - b);
}

export function topicOf(mirror: Mirror): Topic | null {
  const { lab, members, notes, violation } = mirror;
  if (violation !== null) return { kind: "violation" };
  const running = [...members.values()].filter(({ liveness }) => liveness === "running");
  if (runsRaft(mirror) && running.every(({ role }) => role !== "leader")) return { kind: "no-leader" };
  const write = lab?.resource?.writes.at(-1);
  if (write !== undefined && (write.lostUpdate || !write.taken))
    return { kind: write.taken ? "lost-write" : "refused-write" };
  const hold = lab?.held.at(-1);
  const holder = lab?.clients.find(({ id, believes }) => believes && hold?.to === null && hold.client === id);
  if (holder !== undefined) return { kind: "holder", process: holder.id };
  const recent = lab === null ? notes.slice(-RECENT_NOTES).map(({ what }) => what) : [];
  if (recent.includes("truncated")) return { kind: "lost-write" };
  return recent.includes("vote-refused") ? { kind: "refused-vote" } : null;
}
