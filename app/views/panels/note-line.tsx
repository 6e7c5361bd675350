import { memo } from "react";
import { clientName, type Note } from "../../../engine/index.ts";
import type { Language } from "../../i18n/language.ts";
import { Sentence } from "../../i18n/sentence.tsx";
import { useLanguage } from "../../i18n/use-text.ts";
import { withProgramNames } from "./program-names.ts";
import { useView, useWorldId } from "../../playback/store/use.ts";

const NAMES: ReadonlySet<string> = new Set(["process", "for", "from", "to", "leader", "member", "value"]);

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
  return <Sentence parts={noteParts(useLanguage(), withProgramNames(note, useWorldId()), inLab)} strong={NAMES} />;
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
