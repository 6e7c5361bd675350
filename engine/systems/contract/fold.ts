/**
 * A fold over the trace that builds one system-specific part of the view. Its changes go to the page with each delta.
 */
import type { Micros } from "../../base/units.ts";
import type { TraceEvent } from "../../sim/events.ts";
import type { NoteCategory } from "../../sim/note-category.ts";
import type { PartChange, PartId, PartViews } from "../../trace/part.ts";
import type { Note, NoteContent } from "../../trace/view.ts";

export interface PartFold<Shown> {
  /** The number of watches that the servers keep, including those that the view omits. */
  readonly watchCount?: number;
  /** @returns a note for the event log, or null */
  add(traced: TraceEvent): NoteContent | null;
  /** Registers a listener for the key events of the run. Used for the run's main part only. */
  setSceneListener?(listener: (scene: Note) => void): void;
  /** Advances the fold to time `at`. It has received every event up to then. */
  settle(at: Micros): void;
  /** What changed since the last call; null when nothing did. */
  delta(): PartChange<Shown> | null;
  /** The complete view, regardless of earlier deltas. */
  keyframe(): PartChange<Shown>;
  /** The items that match `query` among those that the view omits to stay small. */
  search?(query: string): PartChange<Shown>;
  /** A plain-data checkpoint from which another fold can resume. */
  state(): unknown;
}

export type PartFolds = { readonly [Id in PartId]?: PartFold<PartViews[Id]> };
/** The checkpoints to resume from. Empty at the start of a run. */
export type PartStates = { readonly [Id in PartId]?: unknown };

/** Returns a note constructor that accepts only the names in `meanings`. */
export function notesOf<Name extends string>(meanings: Readonly<Record<Name, NoteCategory>>) {
  return (what: Name, figures: NoteContent["figures"]): NoteContent => ({ what, means: meanings[what], figures });
}
