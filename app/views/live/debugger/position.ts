/** Works out the listing line that a client runs next, and what stepping it would do. */
import type { Question } from "../../stage/lock/card-model.ts";
import { type BreakpointHit, isDown, type LabClientView, type ProcessId } from "../../../../engine/index.ts";
import { isBlocked, linesOfMove, type ListingLanguage, mainThreadOf } from "../../../../engine/api/lock-labs.ts";
import { listingId } from "../panels/code/listing-reader.ts";
import { languagesFor, listingOf } from "../panels/code/listings.ts";

/** One move of a client can pass several lines. `index` counts those that the user has stepped over. */
export interface Cursor {
  readonly arrival: number;
  readonly language: ListingLanguage;
  readonly index: number;
}

export interface DebuggerView {
  readonly language: ListingLanguage;
  /** See `breakpointKey`. */
  readonly breakpoints: ReadonlySet<string>;
  readonly cursors: Readonly<Record<ProcessId, Cursor>>;
}

export type Status =
  "not-started" | "ready" | "breakpoint" | "answer" | "event" | "time" | "paused" | "crashed" | "failed" | "finished";

export interface Position {
  readonly status: Status;
  /** The zero-based line. Undefined unless the main thread is running. */
  readonly line: number | undefined;
  /** The lines of the client's last move, and the index of `line` among them. */
  readonly stops: readonly number[];
  readonly index: number;
  /** The line is not a step of the program, so stepping over it does not move the simulation. */
  readonly isDerived: boolean;
}

export const languageOf = (program: string, wanted: ListingLanguage): ListingLanguage =>
  languagesFor(program).includes(wanted) ? wanted : "pseudo";

export const linesOf = (program: string, wanted: ListingLanguage) => listingOf(program, languageOf(program, wanted));

export const breakpointKey = (program: string, wanted: ListingLanguage, line: number): string =>
  `${program} ${languageOf(program, wanted)} ${line}`;

export function positionOf(client: LabClientView, view: DebuggerView, hit: BreakpointHit | null): Position {
  const [{ id, liveness, state, held }, program] = [client, listingId(client)];
  const main = mainThreadOf(client);
  const nowhere = { line: undefined, stops: [], index: 0, isDerived: false };
  if (isDown(liveness)) return { ...nowhere, status: "crashed" };
  if (state === "failed") return { ...nowhere, status: "failed" };
  if (main === undefined) return { ...nowhere, status: liveness === "paused" ? "paused" : "not-started" };
  if (main.step === null) return { ...nowhere, status: "finished" };

  const stops = linesOfMove(linesOf(program, view.language), main);
  const last = stops.length - 1;
  const isBreakpoint = (line = -1) => view.breakpoints.has(breakpointKey(program, view.language, line));
  const cursor = view.cursors[id];
  let index = 0;
  // A user's program waits as soon as it has moved, so the lines on its way are shown during that wait.
  const isOnItsWay = main.via !== undefined && main.waits !== "answer" && (held || hit !== null);
  if (isBlocked(main) && !isOnItsWay) index = last;
  else if (cursor?.arrival === main.arrival && cursor.language === view.language) index = Math.min(cursor.index, last);
  else if (!held && hit !== null && main.arrival >= hit.event)
    index = Math.max(
      0,
      stops.findIndex((line) => isBreakpoint(line)),
    );
  // Unless the user steps, its client is shown where it has arrived.
  else if (!held && main.via !== undefined) index = last;
  const line = stops[index];
  const ready = isBreakpoint(line) ? "breakpoint" : "ready";
  const isHit = isOnItsWay && main.arrival === hit?.event && isBreakpoint(line);
  const running = !isBlocked(main) || index < last || isHit ? ready : (main.waits as Status);
  return { status: liveness === "paused" ? "paused" : running, line, stops, index, isDerived: index < last };
}

/** What a client finds out from a comparison: whether it is first, still queued, or granted the lock. */

/** By the name in a line's `=sentence` marker. */
const QUESTIONS: Readonly<Record<string, Question>> = {
  first: "first",
  behind: "first",
  ahead: "first",
  missing: "present",
  won: "granted",
  returns: "granted",
};

/**
 * The first comparison that a client's marker has yet to pass. The engine has already applied its result, because
 * a program evaluates it when the response arrives.
 */
export function questionOf(program: string, language: ListingLanguage, { stops, index }: Position): Question | null {
  const lines = linesOf(program, language);
  return stops.slice(index, -1).flatMap((line) => QUESTIONS[lines[line]?.sentence ?? ""] ?? [])[0] ?? null;
}
