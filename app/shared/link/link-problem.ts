/** Classifies a validation error for the user: over a limit, from a newer release, or invalid. */
import * as v from "valibot";
import { ENGINE_VERSION, HASH_RECIPE, SECOND } from "../../../engine/index.ts";
import type { LinkProblem } from "../problem.ts";

const Versions = v.object({ v: v.number(), recipe: v.optional(v.number(), 0) });

export function problemOf(body: unknown, issue: v.BaseIssue<unknown>): LinkProblem {
  const versions = v.safeParse(Versions, body);
  if (
    versions.success &&
    (versions.output.v > ENGINE_VERSION || versions.output.recipe > HASH_RECIPE || isUnknownName(issue))
  )
    return { why: "newer" };
  // Truncated, because the keys are untrusted input.
  const path = (v.getDotPath(issue) ?? "/").slice(0, 80);
  if (issue.type !== "max_value" && issue.type !== "max_length") return { why: "not-valid", path };
  const limit = Number(issue.requirement);
  switch (path.replace(/^commands\.\d+\./, "")) {
    case "commands":
      return { why: "too-large", of: "commands", limit };
    case "n":
      return { why: "too-large", of: "events", limit };
    case "at":
      return { why: "too-large", of: "seconds", limit: limit / SECOND };
    default:
      return { why: "not-valid", path, limit };
  }
}

/** Releases may add fields, commands and values without changing the engine version. */
function isUnknownName({ type, expected, input }: v.BaseIssue<unknown>): boolean {
  return expected === "never" || ((type === "variant" || type === "picklist") && typeof input === "string");
}
