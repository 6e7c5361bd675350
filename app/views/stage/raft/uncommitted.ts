import { halvesOf, newestConf, type SimulationView } from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import { cellAt, counts, entryLabel, isTyped } from "../../../shared/view/entries.ts";
import { RAFT_MESSAGES } from "./messages.ts";

type Logs = Pick<SimulationView, "members" | "logs">;

/**
 * Describes the first entry at these indexes that no member knows to be committed. Null if there is none.
 * @param term leaves out the entries of other terms
 */
export function describeUncommitted(
  { lang }: Language,
  view: Logs,
  indexes: readonly number[],
  term?: number,
): string | null {
  const messages = RAFT_MESSAGES[lang];
  const ids = [...view.members.keys()];
  // Only voters count towards a commit.
  const voters = new Set(halvesOf(newestConf(view.members.values())).flat());
  for (const index of indexes) {
    // The entries inside a snapshot are unknown here.
    if (ids.some((id) => index < (view.logs.get(id)?.firstIndex ?? 1))) continue;
    const copies = ids.flatMap((id) => {
      const cell = cellAt(view.logs.get(id), index);
      return cell === undefined ? [] : { id, cell, isCommitted: counts(view, id, index) };
    });
    const open = copies.find(({ cell, isCommitted }) => !isCommitted && cell.term === (term ?? cell.term))?.cell;
    if (open === undefined) continue;
    return (copies.some(({ isCommitted }) => isCommitted) ? messages.logLost : messages.logOpen)(
      isTyped(open) ? messages.typedEntry(index, open.term) : messages.quoted(entryLabel(open, messages.noOp)),
      copies.filter(({ id, cell }) => cell.term === open.term && voters.has(id)).length,
      voters.size,
    );
  }
  return null;
}
