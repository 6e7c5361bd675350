import * as v from "valibot";
import type { Command } from "../command.ts";
import { COMMANDS } from "./table.ts";

/** Validates any command in a link. The `Metadata` type guarantees that each schema matches its command. */
export const CommandSchema = v.variant(
  "type",
  Object.entries(COMMANDS).map(([type, { range }]) => v.strictObject({ type: v.literal(type), ...range })),
) as v.GenericSchema<unknown, Command>;
