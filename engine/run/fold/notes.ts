/** Collects the most recent notes: the lines of the UI's event log, each a message key with parameters. */
import type { EntryId } from "../../raft/types.ts";
import { commandNotes } from "../../bus/commands/handlers.ts";
import type { TraceEvent } from "../../bus/events.ts";
import { type Note, NOTES_KEPT, type NoteContent } from "../../trace/view.ts";
import { CLUSTER_NOTES } from "./cluster-notes.ts";

const COMMAND_NOTES = new Map(Object.entries(commandNotes()));

export class Notes {
  #kept: Note[];
  #fresh: Note[] = [];
  readonly #listener: ((note: Note) => void) | undefined;

  constructor(notes: readonly Note[], listener?: (note: Note) => void) {
    this.#listener = listener;
    this.#kept = [...notes];
  }

  add(traced: TraceEvent, what: keyof typeof CLUSTER_NOTES, figures: Note["figures"]): void {
    this.emit(traced, { what, means: CLUSTER_NOTES[what], figures });
  }

  /** Adds a note for the event if a command handler lists its type under `notes`. */
  addCommandNote(traced: TraceEvent): void {
    const { event } = traced;
    const means = COMMAND_NOTES.get(event.type);
    if (means !== undefined) this.emit(traced, { what: event.type, means, figures: reasonParams(event) });
  }

  emit(
    { id, at, process }: Pick<TraceEvent, "id" | "at" | "process">,
    { what, means, figures, landmark }: NoteContent,
  ): void {
    const note: Note = { event: id, at, process, what, means, figures, ...(landmark && { landmark }) };
    this.#listener?.(note);
    this.#kept.push(note);
    this.#fresh.push(note);
    // Trim in batches, because shifting an array copies it.
    if (this.#kept.length > 2 * NOTES_KEPT) this.#kept = this.#kept.slice(-NOTES_KEPT);
    if (this.#fresh.length > 2 * NOTES_KEPT) this.#fresh = this.#fresh.slice(-NOTES_KEPT);
  }

  state(): readonly Note[] {
    return [...this.#kept];
  }

  /** Returns the notes added since the last call. */
  takeFresh(): readonly Note[] {
    return this.#fresh.splice(0);
  }
}

export function entryText({ term, index }: EntryId): string {
  return `${term}/${index}`;
}

/** Flattens a reason or event into message parameters. Entry ids become "term/index"; lists are space-separated. */
export function reasonParams(why: object): Record<string, string | number | null> {
  const figures: Record<string, string | number | null> = {};
  for (const [name, value] of Object.entries(why)) {
    if (typeof value === "string" || typeof value === "number" || value === null) figures[name] = value;
    else if (typeof value === "boolean") figures[name] = String(value);
    else if (Array.isArray(value)) figures[name] = value.join(" ");
    else if (isEntryId(value)) figures[name] = entryText(value);
  }
  return figures;
}

function isEntryId(value: unknown): value is EntryId {
  return typeof value === "object" && value !== null && "term" in value && "index" in value;
}
