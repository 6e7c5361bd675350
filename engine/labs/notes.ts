/** Maps a lock lab's trace events (beliefs, wake-ups, writes) to notes for the event log. */
import type { TraceEvent } from "../sim/events.ts";
import type { NoteCategories } from "../sim/note-category.ts";
import { notesOf } from "../systems/contract/fold.ts";
import type { NoteContent } from "../trace/view.ts";
import { clientName } from "./names.ts";

export const LAB_NOTES = {
  "lab-believes": "news",
  "lab-believes-token": "news",
  "lab-lets-go": "news",
  "lab-woken": "news",
  "lab-failed": "news",
  "lab-wrote": "news",
  "lab-refused": "news",
} as const satisfies NoteCategories;

const note = notesOf(LAB_NOTES);

export function labNote({ process, event }: TraceEvent): NoteContent | null {
  if (process === null) return null;
  switch (event.type) {
    case "lock-believes":
      return event.holds
        ? note(event.token === null ? "lab-believes" : "lab-believes-token", {
            who: clientName(process),
            token: event.token,
          })
        : note("lab-lets-go", { who: clientName(process) });
    case "notified":
      return note("lab-woken", { who: clientName(process), what: event.what });
    case "program-failed":
      return note("lab-failed", { who: clientName(process), error: event.error });
    case "resource-wrote":
      return note("lab-wrote", { who: clientName(event.client), value: event.value });
    case "resource-refused":
      return note("lab-refused", { who: clientName(event.client), token: event.token, greatest: event.greatest });
    default:
      return null;
  }
}
