import { memo } from "react";
import type { Note } from "../../../../engine/index.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { useRunId } from "../../../playback/live/use.ts";
import { readRunState } from "../../../playback/store/run-state.ts";
import { accountFor } from "../../../shared/view/facts.ts";
import { noteLine } from "../../picture/headline/note-text.ts";
import { hasNames } from "../process-name.tsx";

/** One event as a sentence with its reason, and with the servers' ids in bold. */
export const NoteLine = memo(function NoteLine({ note }: { readonly note: Note }) {
  const { furthest } = readRunState(useRunId());
  const line = noteLine(note, accountFor(furthest), useLanguage());
  // A name cannot be told from the words around it, and among names an "n1" is a key or a value.
  if (hasNames(furthest)) return line;
  return line.split(/\b(n\d)\b/).map((part, i) => (i % 2 === 0 ? part : <b key={i}>{part}</b>));
});

/** Replication and reads are the subject only of the Raft view. */
const REPLICATION =
  /^(?:committed|appended|append-refused|read-answered|read-index-waits|leader-known|snapshot-(?:taken|sent))$/;

export function latestNote(notes: readonly Note[], showsRaft: boolean): Note | undefined {
  return notes.findLast(({ means, what }) => means !== "quiet" && (showsRaft || !REPLICATION.test(what)));
}

export const noteKey = (note: Note): string =>
  `${note.event} ${note.what} ${note.process ?? ""} ${note.figures["to"] ?? ""}`;
