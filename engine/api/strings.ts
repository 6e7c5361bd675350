/**
 * Engine entry point for UI strings declared next to commands and locks, and for the keys that dictionaries must have.
 */
import type { CLUSTER_NOTES } from "../run/fold/cluster-notes.ts";
import type { CommandRefusal } from "../bus/command.ts";
import type { CommandNoteKey } from "../bus/commands/strings.ts";
import type { NoteKeys } from "../bus/note-category.ts";
import type { NarratedName } from "../story/narrator/narrate.ts";

export { FOUND as EN_OF_LOCKS } from "../labs/generated/en.ts";
export { FOUND as ZH_OF_LOCKS } from "../labs/generated/zh.ts";
export { commandStrings } from "../bus/commands/strings.ts";
export type NeededKey = Exclude<
  CommandNoteKey | NoteKeys<typeof CLUSTER_NOTES> | `refusal.${CommandRefusal["rule"]}`,
  `note.${NarratedName}`
>;
