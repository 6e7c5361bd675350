import type { Note, ProcessId, WorldId } from "../../../engine/index.ts";
import { readWorld } from "../../playback/store/worlds.ts";

/** Replaces the process ids of external clients in a note with their program names. */
export function withProgramNames<Some extends Note>(note: Some, world: WorldId): Some {
  const programs = readWorld(world).furthest.etcd?.programs;
  if (programs === undefined) return note;
  const named = <Id>(id: Id) => programs.get(id as ProcessId)?.name ?? id;
  const ends = Object.entries(note.figures).map(([key, id]) => [key, key === "from" || key === "to" ? named(id) : id]);
  return { ...note, process: named(note.process), figures: Object.fromEntries(ends) as Note["figures"] };
}
