/** Schemas shared by links and URL parameters. */
import * as v from "valibot";
import { integer, MEMBERS_MAX } from "../../../engine/index.ts";
import { SPEEDS } from "../speed.ts";

export const SeedSchema = integer(0, Number.MAX_SAFE_INTEGER);
export const MembersSchema = integer(1, MEMBERS_MAX);
export const TimingSchema = v.picklist(["paper", "wide", "etcd"]);
export const RulesSchema = v.picklist(["check-quorum", "paper"]);
/** Checks only the form of a story's id, not that the story exists. */
export const StorySchema = v.pipe(v.string(), v.regex(/^[a-z0-9.-]{1,60}$/));
/** Released links and pages call the automatic speed "deserved". */
export const SpeedSchema = v.pipe(
  v.picklist([...SPEEDS, "deserved"]),
  v.transform((speed) => (speed === "deserved" ? "auto" : speed)),
);
