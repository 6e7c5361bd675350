/** Reads the reader's place from a history entry or from storage. A first visit has none, and so is spared the commands' schemas. */
import * as v from "valibot";
import { CommandSchema, integer } from "../../../engine/index.ts";

const PlaceSchema = v.object({
  at: integer(0),
  actions: v.array(v.object({ at: integer(0), command: CommandSchema })),
  isTurnSkipped: v.optional(v.boolean()),
  /** A history entry goes by the scene in its URL. */
  scene: v.optional(integer(0)),
});

export type Place = v.InferOutput<typeof PlaceSchema>;

export function parsePlace(stored: unknown): Place | undefined {
  const place = v.safeParse(PlaceSchema, stored);
  return place.success ? place.output : undefined;
}
