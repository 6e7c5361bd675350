import * as v from "valibot";
import type { Command } from "../command.ts";
import { COMMANDS } from "./table.ts";

/** Any command, as a link may hold it. That each range fits its command, the entries' type holds. */
export const CommandSchema = v.variant(
  "type",
  Object.entries(COMMANDS).map(([type, { range }]) => v.strictObject({ type: v.literal(type), ...range })),
) as v.GenericSchema<unknown, Command>;
