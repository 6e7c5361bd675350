import { clientName, type ViolationView } from "../../../../engine/index.ts";
import type { Language, UntypedParams } from "../../../i18n/language.ts";

export function violationParams({ process, figures }: Pick<ViolationView, "process" | "figures">): UntypedParams {
  const flat: Record<string, string | number | null> = { process };
  for (const [name, value] of Object.entries(figures))
    flat[name] = typeof value === "object" && value !== null ? value.join(", ") : value;
  return typeof flat["client"] === "string" ? { ...flat, client: clientName(flat["client"]) } : flat;
}

export function describeViolation(language: Language, violation: ViolationView): string {
  return language.translateText("violation", violation.rule, violationParams(violation));
}
