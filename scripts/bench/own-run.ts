import { labRunConfig } from "../../engine/run/labs.ts";
import { Run } from "../../engine/run/run.ts";
import { ALL_SYSTEMS } from "../../engine/run/systems.ts";

/** A run whose clients execute a user's program. */
export async function ownRun(text: string): Promise<Run> {
  const { labOfText } = await import("../../engine/guest/testing.ts");
  return new Run({ seed: 1, config: labRunConfig(labOfText(text)) }, [], undefined, ALL_SYSTEMS);
}
