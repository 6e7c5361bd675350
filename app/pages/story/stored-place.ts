/** Reads the reader's place from a history entry. A first visit has none, and so is spared the commands' schemas. */
import * as v from "valibot";
import { CommandSchema, integer } from "../../../engine/index.ts";

const PlaceSchema = v.object({
  at: integer(0),
  actions: v.array(v.object({ at: integer(0), command: CommandSchema })),
  isTurnSkipped: v.optional(v.boolean()),
});

export function parsePlace(stored: unknown): v.InferOutput<typeof PlaceSchema> | undefined {
  const place = v.safeParse(PlaceSchema, stored);
  return place.success ? place.output : undefined;
}
