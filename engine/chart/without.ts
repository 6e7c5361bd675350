/** Charts a run as it would have gone without some of its commands. */
import { markMessages } from "../scenario/marks.ts";
import { retell } from "../scenario/retell.ts";
import { ALL_SYSTEMS } from "../scenario/systems.ts";
import type { Chart, Wanted } from "./chart.ts";
import { DETAIL_MAX } from "./charter.ts";
import { Survey } from "./survey.ts";

/** The limit on events, because the user waits for each replay. */
const EVENTS_MAX = 500_000;

/**
 * The detail window starts at `around`.
 * @param left the indexes in `commands` to omit
 * @returns null if the run is too long
 */
export function chartWithout({ spec, commands, until, around }: Wanted, left: readonly number[]): Chart | null {
  const told = markMessages(ALL_SYSTEMS, spec, commands)
    .map((marked, index) => (left.includes(index) ? { at: marked.at, command: marked.command, skipped: true } : marked))
    .filter(({ at }) => at <= until);
  const retold = retell(ALL_SYSTEMS, { spec, commands: told, at: until, eventsMax: EVENTS_MAX });
  if (retold === null) return null;
  const survey = new Survey(spec, around, DETAIL_MAX);
  survey.run(retold.commands, until, () => false);
  return survey.chart();
}
