/**
 * The category of a note (a line in the UI's event log). `fault`: a fault was injected or repaired; shown on the
 * timeline. `harm`: a fault that does damage. `news`: shown in the caption under the stage. `quiet`: only listed,
 * because other notes cover it.
 */
export type NoteCategory = "harm" | "fault" | "news" | "quiet";

/** The category of each note, by note name. */
export type NoteCategories = Readonly<Record<string, NoteCategory>>;

/** The dictionary keys that these notes need: a message for each, and a timeline label for each fault. */
export type NoteKeys<Notes> = {
  [Name in keyof Notes & string]: `note.${Name}` | (Notes[Name] extends "harm" | "fault" ? `fault.${Name}` : never);
}[keyof Notes & string];

/** A dictionary that has at least those keys. */
export type StringsFor<Notes> = Record<NoteKeys<Notes>, unknown> & Record<string, unknown>;
