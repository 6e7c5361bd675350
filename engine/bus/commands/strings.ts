/** Collects the UI strings of all commands for the app's dictionaries. */
import type { CommandType } from "../command.ts";
import type { NoteKeys } from "../note-category.ts";
import { COMMANDS } from "./table.ts";

type AnyEntry = (typeof COMMANDS)[CommandType];
type KeysOf<Entry> = Entry extends { readonly strings: infer Strings } ? keyof Strings : never;
type NotesOf<Entry> = Entry extends { readonly notes: infer Notes } ? NoteKeys<Notes> : never;

export type CommandNoteKey = NotesOf<AnyEntry>;

export function commandStrings(lang: "en" | "zh"): Readonly<Record<KeysOf<AnyEntry>, string>> {
  const all = Object.values(COMMANDS).flatMap(({ strings }) => Object.entries<readonly [string, string]>(strings));
  const translated = Object.fromEntries(all.map(([key, [en, zh]]) => [key, lang === "en" ? en : zh]));
  return translated as Record<KeysOf<AnyEntry>, string>;
}
