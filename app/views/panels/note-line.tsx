import { Fragment, memo, type ReactNode } from "react";
import { clientName, type Note, type ProcessId, type RunId } from "../../../engine/index.ts";
import type { Language, SentencePart } from "../../i18n/language.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { useView, useRunId } from "../../playback/live/use.ts";
import { readRunState } from "../../playback/store/run-state.ts";

const BOLD_PARAMS: ReadonlySet<string> = new Set(["process", "for", "from", "to", "leader", "member", "value"]);

/** A process's display name. Lock clients are named by letters. */
export function processName(id: string, inLab: boolean): string {
  return inLab && id.startsWith("c") ? clientName(id) : id;
}

function noteParts(language: Language, note: Note, inLab: boolean) {
  const process = note.process === null ? null : processName(note.process, inLab);
  return language.translate("note", note.what, { ...note.figures, process });
}

/** One event note as a sentence, with its reason. */
export const NoteLine = memo(function NoteLine({ note }: { readonly note: Note }) {
  const inLab = useView((view) => view.lab !== null);
  return <Sentence parts={noteParts(useLanguage(), withProgramNames(note, useRunId()), inLab)} strong={BOLD_PARAMS} />;
});

/** The latest notable events, newest first. Lock runs leave out Raft's commits. */
export function latestNotes(notes: readonly Note[], count: number, inLab: boolean): readonly Note[] {
  const found: Note[] = [];
  for (let i = notes.length - 1; i >= 0 && found.length < count; i -= 1) {
    const note = notes[i];
    if (note !== undefined && note.means !== "quiet" && !(inLab && note.what === "committed")) found.push(note);
  }
  return found;
}

export const noteKey = (note: Note): string =>
  `${note.event} ${note.what} ${note.process ?? ""} ${note.figures["to"] ?? ""}`;

/** Renders a translated sentence, with the parameters named in `strong` in bold. */
function Sentence({
  parts,
  strong,
}: {
  readonly parts: readonly SentencePart[];
  readonly strong: ReadonlySet<string>;
}) {
  const pieces: ReactNode[] = parts.map((part, i) => {
    const key = `${i} ${typeof part === "string" ? "" : part.name}`;
    if (typeof part === "string") return <Fragment key={key}>{part}</Fragment>;
    return strong.has(part.name) ? <b key={key}>{part.value}</b> : <Fragment key={key}>{part.value}</Fragment>;
  });
  return <>{pieces}</>;
}

/** Replaces the process ids of external clients in a note with their program names. */
export function withProgramNames<Some extends Note>(note: Some, runId: RunId): Some {
  const programs = readRunState(runId).furthest.etcd?.programs;
  if (programs === undefined) return note;
  const named = <Id,>(id: Id) => programs.get(id as ProcessId)?.name ?? id;
  const params = Object.entries(note.figures).map(([key, id]) => [
    key,
    key === "from" || key === "to" ? named(id) : id,
  ]);
  return { ...note, process: named(note.process), figures: Object.fromEntries(params) as Note["figures"] };
}
