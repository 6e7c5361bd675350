/** Collects the UI strings of all commands for the app's dictionaries. */
import type { CommandType } from "../command.ts";
import type { NoteKeys } from "../note-category.ts";
import { COMMANDS } from "./table.ts";

type AnyEntry = (typeof COMMANDS)[CommandType];
type KeysOf<Entry> = Entry extends { readonly words: infer Words } ? keyof Words : never;
type NotesOf<Entry> = Entry extends { readonly notes: infer Notes } ? NoteKeys<Notes> : never;

export type CommandNoteKey = NotesOf<AnyEntry>;

export function commandStrings(lang: "en" | "zh"): Readonly<Record<KeysOf<AnyEntry>, string>> {
  const all = Object.values(COMMANDS).flatMap(({ words }) => Object.entries<readonly [string, string]>(words));
  const words = Object.fromEntries(all.map(([key, [en, zh]]) => [key, lang === "en" ? en : zh]));
  return words as Record<KeysOf<AnyEntry>, string>;
}
