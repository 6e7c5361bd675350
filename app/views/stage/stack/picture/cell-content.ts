/** The visible part of each member's log, in a verb and a name for each entry. */
import { entryId, type EntryView, type ProcessId } from "../../../../../engine/index.ts";
import type { Language } from "../../../../i18n/language.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { rowLayout } from "../../log/model.ts";
import { logRows } from "../../log/rows.ts";
import { isCommitted as isSettled } from "../chain.ts";
import { entryText } from "../entry-text.ts";
import { namingOf } from "../naming.ts";
import { type EntryWords, entryWords, ownWords } from "./entry-words.ts";
import { PICTURE_MESSAGES } from "./messages.ts";

export interface CellContent extends EntryWords {
  /** The entry's id. */
  readonly id: string;
  readonly index: number;
  readonly term: number;
  /** Colour never stands alone, so the first visible entry of each term names it. */
  readonly namesTerm: boolean;
  readonly isCommitted: boolean;
  /** A tick for a transaction that changed a key, and a cross for any entry that changed nothing. */
  readonly outcome: "tick" | "cross" | null;
  /** The accessible name. */
  readonly label: string;
}

export interface LogContent {
  readonly id: ProcessId;
  readonly cells: readonly CellContent[];
  /** The number of columns whose entries are in a snapshot. */
  readonly snapshot: number;
  /** The number of columns up to the log's end. */
  readonly filled: number;
  /** The number of columns before the commit bar. Null if it is out of sight, or the member is down. */
  readonly barAt: number | null;
  /** Says where a log ends that has no visible entry. */
  readonly note: string | undefined;
}

export function logContents(view: Mirror, first: number, columns: number, language: Language): LogContent[] {
  const { lang } = language;
  const messages = PICTURE_MESSAGES[lang];
  const naming = namingOf(view, lang);
  return logRows(view, language, first).map((row): LogContent => {
    const { before, entries, markerAt } = rowLayout({ first, columns, fields: [], rows: [] }, row);
    const applied = view.members.get(row.id)?.applied ?? 0;
    const cells = entries.map((cell): CellContent => {
      const { index, term, namesTerm } = cell;
      const id = entryId({ index, term });
      const entry = view.etcd?.entries.get(id);
      // A member that is down has no commit index, so its entries look as the cluster knows them.
      const isKnown = row.role === "down" && isSettled(entry);
      const isCommitted = cell.isCommitted || isKnown || (row.role === "down" && entry === undefined);
      const words = (entry && entryWords(entry, naming)) ?? ownWords(cell, lang);
      // A member learns an entry's outcome only when it applies it.
      const outcome = entry !== undefined && (index <= applied || isKnown) ? outcomeOf(entry, cell.label) : null;
      const what = (entry && entryText(entry, naming)?.join(" ")) ?? `${words.verb[0]} ${words.name}`.trim();
      const said = messages.entry(index, what, term, isCommitted ? messages.committed : messages.uncommitted);
      // A lock's keys have generated names, which say nothing.
      const key = view.lab === null && entry?.keys.length === 1 ? entry.keys[0] : undefined;
      const label = key === undefined || what.includes(key) ? said : `${said} (${key})`;
      return { ...words, id, index, term, namesTerm, isCommitted, outcome, label };
    });
    const filled = before + cells.length;
    const snapshot = row.hasSnapshot ? before : 0;
    return { id: row.id, cells, snapshot, filled, barAt: markerAt, note: filled === 0 ? row.note : undefined };
  });
}

function outcomeOf({ action, counts, isTxn }: EntryView, label: string): CellContent["outcome"] {
  // The store reports no effect of a member's own bookkeeping.
  if (counts === undefined || (action === "other" && !label.startsWith("compact"))) return null;
  if (counts.put + counts.deleted === 0) return "cross";
  return isTxn ? "tick" : null;
}
