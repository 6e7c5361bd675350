/**
 * What a note means to a reader. `fault`: something was done to the cluster, or undone; the timeline has a lane for it.
 * `harm`: a fault that hurts. `news`: worth the line under the stage. `quiet`: only listed, since others say it better.
 */
export type Meaning = "harm" | "fault" | "news" | "quiet";

/** Notes by name. */
export type Meanings = Readonly<Record<string, Meaning>>;

/** The keys that dictionaries need for such notes: a sentence for each, and for a fault a word on the timeline. */
export type NoteKeys<Notes> = {
  [Name in keyof Notes & string]: `note.${Name}` | (Notes[Name] extends "harm" | "fault" ? `fault.${Name}` : never);
}[keyof Notes & string];

/** A dictionary that has those keys, among others. */
export type WordsFor<Notes> = Record<NoteKeys<Notes>, unknown> & Record<string, unknown>;
