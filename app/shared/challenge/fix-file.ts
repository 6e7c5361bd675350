/** Reads the file of a "Fix it" challenge. */
import * as v from "valibot";
import { type FixChallenge, labOfChoices, type Repair, withChanges } from "../../../engine/api/challenge.ts";
import { integer, SOURCE_MAX } from "../../../engine/index.ts";
import type { CardRow, FailureKind } from "../../../engine/api/fault-search.ts";
import type { LabConfig } from "../../../engine/api/lock-labs.ts";
import { Changes, invalid, listOf, read, readLab, readLock, text, TEXTS } from "./fields.ts";

const FAULTS = [
  "none",
  "pause",
  "crash",
  "partition",
  "lost-reply",
  "delayed-request",
  "leader-crash",
  "clock-jump",
] as const satisfies readonly CardRow[];
const PROPERTIES = ["stale-write", "overlap", "no-progress"] as const satisfies readonly FailureKind[];

const Source = v.pipe(v.string(), v.maxLength(SOURCE_MAX));
/** JSON has no multi-line strings, so a file gives a program as its lines. */
const Lines = v.pipe(
  v.array(v.string()),
  v.transform((lines) => `${lines.join("\n")}\n`),
  Source,
);

const FileSchema = v.strictObject({
  ...TEXTS,
  kind: v.literal("fix"),
  goals: listOf(v.strictObject({ text: text(120), fault: v.picklist(FAULTS), property: v.picklist(PROPERTIES) }), 1, 6),
  ttlMax: v.optional(integer(2, 604_800)),
  program: v.optional(Lines),
  lock: v.optional(Changes),
  settings: v.optional(
    listOf(
      v.strictObject({ label: text(60), choices: listOf(v.strictObject({ label: text(60), lock: Changes }), 2, 5) }),
      1,
      5,
    ),
  ),
  solution: v.optional(v.unknown()),
});

export function readFix(given: unknown): FixChallenge {
  const { challenge: _, program, lock, settings, solution, ...rest } = read(FileSchema, given);
  if (program !== undefined) {
    if (lock ?? settings) throw invalid(lock ? "lock" : "settings", "program | lock, settings");
    return { ...rest, subject: { program }, solution: read(v.optional(Lines), solution, "solution") };
  }
  if (lock === undefined || settings === undefined)
    throw invalid(lock ? "settings" : "program", "program | lock, settings");
  const lab = readLock(lock, "lock");
  for (const [i, { choices }] of settings.entries())
    for (const [k, choice] of choices.entries())
      readLab(withChanges(lab, choice.lock), `settings.${i}.choices.${k}.lock`);
  const subject = { lab, settings };
  return { ...rest, subject, solution: solution === undefined ? undefined : readRepair(subject, solution, "solution") };
}

/** A repair can only replace the program, or choose among the settings that the challenge offers. */
export function readRepair(subject: FixChallenge["subject"], given: unknown, path: string): Repair {
  if ("program" in subject) return read(Source, given, path);
  return read(v.strictTuple(subject.settings.map(({ choices }) => integer(0, choices.length - 1))), given, path);
}

/** @throws FieldError if choices that are valid alone are not valid together */
export const labOfRepair = (
  { lab, settings }: Exclude<FixChallenge["subject"], { program: string }>,
  chosen: readonly number[],
): LabConfig => readLab(labOfChoices(lab, settings, chosen), "settings");
