/** The fields that both kinds of challenge have, and how a mistake in any field is reported. */
import * as v from "valibot";
import { DECLARED, declarationOf, labWith } from "../../../engine/api/challenge.ts";
import { present } from "../../../engine/index.ts";
import type { LabConfig } from "../../../engine/api/lock-labs.ts";
import { CARDS_MAX, type Localized } from "../../../engine/api/replay.ts";
import { LabSchema } from "../link/schema.ts";
import type { LinkProblem } from "../problem.ts";

export const CHALLENGE_FORM = 1;

export class FieldError extends Error {
  readonly problem: LinkProblem;

  constructor(problem: LinkProblem) {
    super(problem.why);
    this.problem = problem;
  }
}

export const invalid = (path: string, expected: string): FieldError =>
  new FieldError({ why: "not-valid", path, expected });

/** @throws FieldError, which names the field by its path from the top of the file */
export function read<Value>(schema: v.GenericSchema<unknown, Value>, given: unknown, parent = ""): Value {
  const result = v.safeParse(schema, given);
  if (result.success) return result.output;
  // A misspelt field is reported as unknown, which says more than that the right one is missing.
  const issue = result.issues.find(({ expected }) => expected === "never") ?? result.issues[0];
  // Truncated, because the keys are untrusted input.
  const path = [parent, v.getDotPath(issue)].filter(Boolean).join(".").slice(0, 80) || "/";
  if (issue.expected === "never") throw new FieldError({ why: "newer", path });
  if (issue.type === "non_empty" || (issue.type === "min_length" && issue.requirement === 1))
    throw new FieldError({ why: "not-valid", path, isEmpty: true });
  const expected =
    issue.type === "raw_check"
      ? issue.message
      : issue.type === "strict_object" && issue.expected !== "Object"
        ? `${issue.expected}: …`
        : issue.expected;
  throw new FieldError({ why: "not-valid", path, ...(expected !== null && { expected: expected.slice(0, 600) }) });
}

export const listOf = <Item extends v.GenericSchema>(item: Item, min: number, max: number) =>
  v.pipe(v.array(item), v.minLength(min), v.maxLength(max));

/** One text for both languages, or the English and the Chinese. */
export function text(limit: number): v.GenericSchema<unknown, Localized> {
  const one = v.pipe(v.string(), v.nonEmpty(), v.maxLength(limit));
  const both = v.strictTuple([one, one]);
  const same = v.pipe(
    one,
    v.transform((given): Localized => [given, given]),
  );
  return v.lazy((given) => (Array.isArray(given) ? both : same));
}

export const TEXTS = {
  challenge: v.literal(CHALLENGE_FORM),
  title: text(80),
  task: text(240),
  given: v.optional(v.strictObject({ title: text(80), text: text(240) })),
  hints: v.optional(listOf(text(600), 0, 8), []),
  lesson: v.optional(text(600)),
};

/** Any fields. They are checked once they have been merged with their defaults. */
export const Changes = v.custom<Readonly<Record<string, unknown>>>(
  (given) => typeof given === "object" && given !== null && !Array.isArray(given),
);

export function readLock({ program, ...changes }: Readonly<Record<string, unknown>>, path: string): LabConfig {
  const builtIn = DECLARED.map(({ id }) => id);
  const declared = declarationOf(read(v.picklist(builtIn), program, `${path}.program`));
  return readLab(labWith(present(declared, "a program"), changes), path);
}

export function readLab(given: unknown, path: string): LabConfig {
  const lab = read(LabSchema as v.GenericSchema<unknown, LabConfig>, given, path);
  if (lab.source !== undefined) throw new FieldError({ why: "newer", path: `${path}.source` });
  if (lab.clients.length > CARDS_MAX) throw invalid(`${path}.clients`, `<=${CARDS_MAX}`);
  return lab;
}
