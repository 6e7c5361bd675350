import { labRunConfig } from "../../scenario/labs.ts";
import { Run } from "../../scenario/run.ts";
import { ALL_SYSTEMS } from "../../scenario/systems.ts";

/** A run whose clients execute a user's program. */
export async function ownRun(text: string): Promise<Run> {
  const { labOfText } = await import("../../guest/testing.ts");
  return new Run({ seed: 1, config: labRunConfig(labOfText(text)) }, [], undefined, ALL_SYSTEMS);
}
