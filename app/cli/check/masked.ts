/** A report quotes the program's lines and logs, and often ends up in a CI log. */
import { PasswordMasks } from "../../../engine/mask/passwords.ts";
import { maskProgram } from "../../../engine/mask/program.ts";
import type { Report } from "./report.ts";
import type { Checked } from "./search.ts";

export interface Printable {
  readonly report: Report;
  /** The text from which the report's lines are quoted. */
  readonly source: string;
}

export function maskedReport(checked: Checked, reportOf: (checked: Checked) => Report): Printable {
  const masks = new PasswordMasks(checked.source);
  const source = maskProgram(checked.source, masks);
  const hide = (_: string, value: unknown): unknown => (typeof value === "string" ? masks.hideIn(value) : value);
  return { source, report: JSON.parse(JSON.stringify(reportOf({ ...checked, source }), hide)) as Report };
}
