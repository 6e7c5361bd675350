/** Reads from a live run's view what its logs show besides the cells. */
import { ENTRY_STAGES, halvesOf, type LogEntryView, type ProcessId } from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { confOf } from "../../../shared/view/facts.ts";
import type { LogRow } from "../../stage/log/model.ts";
import { logRows } from "../../stage/log/rows.ts";
import type { StepModel } from "../../picture/model/chain.ts";
import { copiesOf, stageLabels } from "../../picture/systems/raft/log-model.ts";

interface Replication {
  /** The number of voters that have the entry on disk. */
  readonly copies: number;
  readonly voters: number;
  /** The first voter that has the entry in its log, on disk or not. */
  readonly holder: ProcessId | undefined;
}

export function replicationOf(view: Mirror, rows: readonly LogRow[], entry: LogEntryView): Replication {
  const voters = new Set(halvesOf(confOf(view)).flat());
  const voting = rows.filter((row) => voters.has(row.id));
  return {
    copies: copiesOf(entry, voting, (member) => view.members.get(member)?.durable ?? 0),
    voters: voters.size,
    holder: voting.find((row) => copiesOf(entry, [row], () => entry.index) > 0)?.id,
  };
}

export function stagesOf(view: Mirror, entry: LogEntryView, language: Language): Pick<StepModel, "state" | "text">[] {
  const { copies, voters } = replicationOf(view, logRows(view, language, entry.index), entry);
  const labels = stageLabels(entry, copies, voters, language.lang);
  const reached = ENTRY_STAGES.findIndex((one) => one === entry.stage);
  return ENTRY_STAGES.map((one, i) => ({
    state: i < reached ? ("done" as const) : i === reached ? ("now" as const) : ("to-come" as const),
    text: labels[one],
  }));
}
