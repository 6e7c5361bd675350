/** Why a body is refused, as a person would want to know it: past a limit, from a newer release, or simply wrong. */
import * as v from "valibot";
import { ENGINE_VERSION, HASH_RECIPE, SECOND } from "../../../engine/index.ts";
import type { LinkProblem } from "../problem.ts";

const Makers = v.object({ v: v.number(), recipe: v.optional(v.number(), 0) });

export function problemOf(body: unknown, issue: v.BaseIssue<unknown>): LinkProblem {
  const makers = v.safeParse(Makers, body);
  if (makers.success && (makers.output.v > ENGINE_VERSION || makers.output.recipe > HASH_RECIPE || isUnheardOf(issue)))
    return { why: "newer" };
  // Cut short, since the keys may be a stranger's.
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

/** A field, a command or a word that we do not know: releases add those without a new engine. */
function isUnheardOf({ type, expected, input }: v.BaseIssue<unknown>): boolean {
  return expected === "never" || ((type === "variant" || type === "picklist") && typeof input === "string");
}
