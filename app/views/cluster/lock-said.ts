/** What the headline of a lock lab says: facts; the words are `lock-headline.tsx`'s. */
import { type LabView, type Micros, share } from "../../../engine/index.ts";
import { type Verdict, verdictOf, waitingCount } from "../../playback/store/lock-facts.ts";
import type { WorldState } from "../../playback/store/worlds.ts";

export interface Said {
  readonly verdict: Verdict;
  readonly waiting: number;
  /** The last time that two believed at once. */
  readonly overlap: LabView["overlaps"][number] | null;
  readonly fenced: boolean;
  /** What came of late writes: updates lost, and writes that the resource refused. */
  readonly lost: number;
  readonly refused: number;
  readonly lab: string;
}

/** Each time that a lock changes hands it is nobody's for a moment, and then somebody's who has not heard of it. */
const PASSING: ReadonlySet<Verdict["is"]> = new Set(["free", "unaware"]);
/** Wall time that such a thing must last to be read. */
const READABLE: Micros = 300_000;
const FASTEST = 10;

/**
 * Keeps its identity while it says the same: the lab changes with every message. While time runs, what passes before it
 * can be read is left out; step by step, or slowed for it, all of it is told.
 */
export function saidSelector(): (world: Pick<WorldState, "view" | "playing" | "speed">) => Said | null {
  let last: Said | null = null;
  let since: Micros | null = null;
  return ({ view: { lab, at }, playing, speed }) => {
    const said = lab && {
      verdict: verdictOf(lab),
      waiting: waitingCount(lab),
      overlap: lab.overlaps.at(-1) ?? null,
      fenced: lab.resource?.fenced ?? false,
      lost: lab.resource?.lostUpdates ?? 0,
      refused: lab.resource?.refused ?? 0,
      lab: lab.lab,
    };
    const isNews = said !== null && last !== null && said.verdict.is !== last.verdict.is;
    if (playing && speed !== "auto" && isNews && PASSING.has(said.verdict.is)) {
      since ??= at;
      const lasted = (at - since) / (speed === "max" ? FASTEST : speed);
      if (lasted >= 0 && lasted < READABLE) return last;
    }
    since = null;
    last = share(last, said);
    return last;
  };
}
