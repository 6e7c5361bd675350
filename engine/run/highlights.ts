/** Looks ahead in a run for important events, so that Auto speed can slow down before they happen. */
import type { Micros } from "../base/units.ts";
import type { Recorded } from "../bus/command.ts";
import { isFault, type Note } from "../trace/view.ts";
import type { RunExecution } from "./execution.ts";
import { NO_LIMIT } from "./position.ts";

/** Decisive notes, with the seconds needed to read each. Faults and landmarks are highlights too. */
export const HIGHLIGHTS: Readonly<Record<string, number>> = {
  "election-started": 6,
  voted: 8,
  "vote-refused": 9,
  "became-leader": 4,
  "stepped-down": 6,
  committed: 3,
  "vote-ignored": 9,
  "lock-expired": 4,
  "lock-gone": 4,
  "lock-taken": 3,
  "lock-believed": 3,
  "lock-overlap": 4,
  "lock-let-go": 3,
  "resource-written": 2,
  "update-lost": 5,
  "counter-accepted": 2,
  "counter-stale": 5,
  "counter-refused": 5,
  "resource-refuses": 5,
};
const MARKED_SECONDS = 4;

export interface Highlight {
  readonly note: Note;
  readonly seconds: number;
}

/**
 * Returns the next highlight, or null if there is none up to `until`.
 *
 * @param lookahead a disposable copy of the run, which this function advances
 * @param last the previous highlight
 */
export function nextHighlight(
  lookahead: RunExecution,
  commands: readonly Recorded[],
  until: Micros,
  last: Note | null,
): Highlight | null {
  const { now } = lookahead.sim;
  const inLab = lookahead.labSteps !== null;
  while (lookahead.replayOne(commands, { n: NO_LIMIT, at: until, commands: NO_LIMIT })) {
    const delta = lookahead.fold.delta();
    for (const note of delta.notes ?? []) {
      const isMarked = isFault(note) || note.landmark === true;
      const seconds = HIGHLIGHTS[note.what] ?? (isMarked ? MARKED_SECONDS : undefined);
      if (seconds !== undefined && note.at > now && isWorthShowing(note, last, inLab)) return { note, seconds };
    }
  }
  return null;
}

function isWorthShowing({ what, figures }: Note, last: Note | null, inLab: boolean): boolean {
  // Lock labs focus on the lock, not on replication.
  if (what === "committed") return !inLab;
  if (!what.startsWith("vote")) return true;
  // Show one vote of each kind per term, and none after the election is decided.
  return last?.figures["term"] !== figures["term"] || (last?.what !== what && last?.what !== "became-leader");
}
