/** A fold over the trace beside the cluster's own: what of it changed goes to the page with each delta. */
import type { Micros } from "../../base/units.ts";
import type { TraceEvent } from "../../sim/events.ts";
import type { Meaning } from "../../sim/meaning.ts";
import type { PartChange, PartId, PartViews } from "../../trace/part.ts";
import type { Note, NoteContent } from "../../trace/view.ts";

export interface PartFold<Shown> {
  /** @returns the note that the event is worth, if any */
  add(traced: TraceEvent): NoteContent | null;
  /** Of the part that the run is about: whom it tells what changes the course of the run. */
  tellScenes?(listener: (scene: Note) => void): void;
  /** The moment up to which it has seen everything. */
  settle(at: Micros): void;
  /** What changed since the last call; null when nothing did. */
  delta(): PartChange<Shown> | null;
  /** Everything, whatever was told before. */
  keyframe(): PartChange<Shown>;
  /** Plain data, from which another one goes on. */
  state(): unknown;
}

export type PartFolds = { readonly [Id in PartId]?: PartFold<PartViews[Id]> };
/** Where other folds of the same run left off; empty at its start. */
export type PartStates = { readonly [Id in PartId]?: unknown };

/** Makes the notes that `meanings` lists, and no others. */
export function notesOf<Name extends string>(meanings: Readonly<Record<Name, Meaning>>) {
  return (what: Name, figures: NoteContent["figures"]): NoteContent => ({ what, means: meanings[what], figures });
}
