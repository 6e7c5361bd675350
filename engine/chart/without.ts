/** Charts a run as it would have gone without some of its commands. */
import { markMessages } from "../run/marks.ts";
import { rerunCommands } from "../run/rerun.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import { DETAIL_MAX } from "./builder.ts";
import type { Chart, ChartRequest } from "./chart.ts";
import { ChartPass } from "./pass.ts";

/** The limit on events, because the user waits for each replay. */
const EVENTS_MAX = 500_000;

/**
 * The detail window starts at `around`.
 * @param omitted the indexes in `commands` to omit
 * @returns null if the run is too long
 */
export function chartWithout(
  { spec, commands, until, around }: ChartRequest,
  omitted: readonly number[],
): Chart | null {
  const edited = markMessages(ALL_SYSTEMS, spec, commands)
    .map((marked, index) =>
      omitted.includes(index) ? { at: marked.at, command: marked.command, skipped: true } : marked,
    )
    .filter(({ at }) => at <= until);
  const rerun = rerunCommands(ALL_SYSTEMS, { spec, commands: edited, at: until, eventsMax: EVENTS_MAX });
  if (rerun === null) return null;
  const pass = new ChartPass(ALL_SYSTEMS, spec, around, DETAIL_MAX);
  pass.run(rerun.commands, until, () => false);
  return pass.chart();
}
