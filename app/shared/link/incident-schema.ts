/** The schema of a staged incident's runs, which a link's view and a story's comparison store. */
import * as v from "valibot";
import {
  INCIDENT_IDS,
  STAGED_RUN_MAX,
  type StagedIncident,
  type StagedRun,
} from "../../../engine/api/staged-incidents.ts";
import { CommandSchema, integer, LINK_LIMITS, MEMBERS_MAX } from "../../../engine/index.ts";
import { ConfigSchema } from "./schema.ts";

/** A script sends two commands for each member at most. */
const COMMANDS_MAX = 2 * MEMBERS_MAX;
const Time = integer(0, STAGED_RUN_MAX);
const Event = integer(0, LINK_LIMITS.events);

export const STAGED_FIELDS: { [Field in "config" | "commands"]: v.GenericSchema<unknown, StagedRun[Field]> } = {
  config: ConfigSchema,
  commands: v.pipe(v.array(v.strictObject({ n: Event, at: Time, command: CommandSchema })), v.maxLength(COMMANDS_MAX)),
};

const RunSchema = v.strictObject({ ...STAGED_FIELDS, until: Time, n: Event });

export const IncidentSchema: v.GenericSchema<unknown, StagedIncident> = v.strictObject({
  id: v.picklist(INCIDENT_IDS),
  base: ConfigSchema,
  isOwn: v.boolean(),
  runs: v.strictTuple([RunSchema, RunSchema]),
  isCured: v.exactOptional(v.literal(true)),
});
