/** Reads from a live run's view what its logs show besides the cells. */
import { entryId, type EntryView, halvesOf, type ProcessId } from "../../../../engine/index.ts";
import { cellAt } from "../../../shared/view/entries.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { confOf } from "../../../shared/view/facts.ts";
import type { LogCursor, LogRow } from "../../stage/log/model.ts";
import { copiesOf } from "../../stage/stack/log-model.ts";

/** Members may have different entries at one index, so the cell's term decides. */
export const entryAt = ({ etcd, logs }: Mirror, { id, index }: LogCursor): EntryView | undefined =>
  etcd?.entries.get(entryId({ index, term: cellAt(logs.get(id), index)?.term ?? 0 }));

/** Whether the entry has no further stage to step to. */
export const isAtLastStage = ({ stage, isWatched }: EntryView): boolean =>
  (stage === "applied" && !isWatched) || stage === "told" || stage === "lost";

interface Replication {
  /** The number of voters that have the entry on disk. */
  readonly copies: number;
  readonly voters: number;
  /** The first voter that has the entry in its log, on disk or not. */
  readonly holder: ProcessId | undefined;
}

export function replicationOf(view: Mirror, rows: readonly LogRow[], entry: EntryView): Replication {
  const voters = new Set(halvesOf(confOf(view)).flat());
  const voting = rows.filter((row) => voters.has(row.id));
  return {
    copies: copiesOf(entry, voting, (member) => view.members.get(member)?.durable ?? 0),
    voters: voters.size,
    holder: voting.find((row) => copiesOf(entry, [row], () => entry.index) > 0)?.id,
  };
}
