/** Converts the intervals in which clients believed or actually held the lock into shapes to draw. */
import type { Hold, LabView, Micros, ProcessId } from "../../../../engine/index.ts";
import { levelAt } from "../../../playback/store/lock-facts.ts";

export type Holds = Pick<LabView, "believed" | "held">;

export interface Belief {
  readonly client: ProcessId | null;
  readonly from: Micros;
  readonly to: Micros;
  readonly isTrue: boolean;
}

/** Splits each belief where it becomes true or false. */
export function beliefsOf({ believed, held }: Holds, end: Micros): readonly Belief[] {
  return believed.flatMap(({ client, from, to, otherLock = false }) => {
    const parts: Belief[] = [];
    const reach = (until: Micros, isTrue: boolean): void => {
      const part = { client, from: parts.at(-1)?.to ?? from, to: Math.min(until, to ?? end), isTrue };
      if (part.to > part.from) parts.push(part);
    };
    for (const hold of held) {
      if (hold.client !== client) continue;
      reach(hold.from, false);
      reach(hold.to ?? end, true);
    }
    reach(end, otherLock);
    return parts;
  });
}

/** The points of a lease's remaining time: a sawtooth with one tooth per renewal. */
export function levelsOf({ from, to, leases = [] }: Hold, end: Micros): readonly (readonly [Micros, number])[] {
  const all = [{ from, expiresAt: null, span: null }, ...leases];
  return all.flatMap((lease, i) => {
    const until = all[i + 1]?.from ?? to ?? end;
    const empty = Math.max(lease.from, Math.min(until, lease.expiresAt ?? until));
    return [lease.from, empty, until].map((at) => [at, levelAt(lease, at)] as const);
  });
}
