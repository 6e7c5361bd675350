/** How far an entry has come: its copies, and the names of its stages. */
import type { LogEntryView, ProcessId } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import type { LogRow } from "../../../stage/log/model.ts";
import { isApplied } from "../../model/chain.ts";
import { STACK_MESSAGES } from "../../model/messages.ts";

/** The voters that have the entry on disk. */
export function copiesOf(entry: LogEntryView, rows: readonly LogRow[], durableOf: (id: ProcessId) => number): number {
  const { index, term } = entry;
  const has = ({ firstIndex, entries }: LogRow): boolean =>
    index < firstIndex ? isApplied(entry) : entries[index - firstIndex]?.term === term;
  return rows.filter((row) => has(row) && durableOf(row.id) >= index).length;
}

export function stageLabels(
  { stage, isWatched }: LogEntryView,
  copies: number,
  voters: number,
  lang: Lang,
): Record<Exclude<LogEntryView["stage"], "lost">, string> {
  const messages = STACK_MESSAGES[lang];
  return {
    ...messages.stages,
    stored: messages.storedOn(copies, voters),
    ...(stage === "applied" && !isWatched && { told: messages.unwatched }),
  };
}
