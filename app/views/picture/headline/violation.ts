import { type Account, clientName, type ViolationView } from "../../../../engine/index.ts";
import type { Language, UntypedParams } from "../../../i18n/language.ts";
import { withNames } from "./named-params.ts";

function violationParams({ process, figures }: Pick<ViolationView, "process" | "figures">): UntypedParams {
  const flat: Record<string, string | number | null> = { process };
  for (const [name, value] of Object.entries(figures))
    flat[name] = typeof value === "object" && value !== null ? value.join(", ") : value;
  return typeof flat["client"] === "string" ? { ...flat, client: clientName(flat["client"]) } : flat;
}

/** @param run the view or the account, which has the members' names */
export function describeViolation(
  language: Language,
  violation: ViolationView,
  run: Pick<Account, "topology"> = {},
): string {
  const params = withNames(violationParams(violation), { ...run, clients: [] });
  return language.translateText("violation", violation.rule, params);
}
