/** Replays a run without its faults, to find those that an answer depends on. */
import {
  ChartReader,
  type Dependencies,
  dependenciesOf,
  faultsOf,
  type OutcomeTest,
  SLACK,
} from "../../../engine/api/explain.ts";
import type { Recorded } from "../../../engine/index.ts";
import type { Charts, RunRecord } from "./charts.ts";

/** "outside": an external client took part, and a rerun cannot predict what it would have done. */
export type FaultCheck = "checking" | "outside" | (Dependencies & { readonly commands: readonly Recorded[] });

/** @returns null if no fault was injected before the claim */
export async function checkFaults(
  charts: Pick<Charts, "without">,
  { spec, commands }: RunRecord,
  claim: OutcomeTest,
  isWanted: () => boolean,
): Promise<FaultCheck | null> {
  const { before, after } = faultsOf({ spec, commands }, claim.at);
  if (before.length === 0) return null;
  if (commands.some(({ at, command }) => command.type === "outside" && at <= claim.at)) return "outside";
  const wanted = { spec, commands, around: claim.since ?? Math.max(0, claim.at - SLACK), until: claim.at + SLACK };
  const found = await dependenciesOf(before, async (left) => {
    const chart = isWanted() ? await charts.without(wanted, [...left, ...after]) : null;
    return chart && claim.holdsIn(new ChartReader(chart));
  });
  return { ...found, commands };
}
