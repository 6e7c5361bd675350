/** Words a note in the page's language: with the narrator, or from the dictionary if it is a detail of a protocol. */
import { type Account, type Note } from "../../../../engine/index.ts";
import { narrate } from "../../../../engine/api/narrator.ts";
import type { Language } from "../../../i18n/language.ts";
import { localize } from "../../../i18n/messages.ts";
import { withNames } from "./named-params.ts";

export interface NoteText {
  readonly title: string;
  readonly body: string;
  /** The ids of related stories. */
  readonly related: readonly string[];
}

export function noteText(note: Note, account: Account, { lang, translateText }: Language, byUser = false): NoteText {
  const { title, text = ["", ""] as const, related = [] } = narrate(note, account, byUser) ?? {};
  if (title !== undefined)
    return { title: escaped(localize(title, lang)), body: escaped(localize(text, lang)), related };
  const { process, what, figures } = note;
  return { title: translateText("note", what, withNames({ ...figures, process }, account)), body: "", related };
}

/** A direction override in a key or value would reverse the rest of the sentence. */
export function escaped(text: string): string {
  return text.replaceAll(/\p{Bidi_Control}/gu, (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

export function noteLine(note: Note, account: Account, language: Language): string {
  const { title, body } = noteText(note, account, language);
  return [title, body].join(language.lang === "en" ? " " : "").trim();
}
