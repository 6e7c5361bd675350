/** The visible part of each member's log, in a verb and a name for each entry. */
import { entryId, type LogCell, nameOf, tablesOf } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import type { Language } from "../../../../i18n/language.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { rowLayout } from "../../../stage/log/model.ts";
import { logRows } from "../../../stage/log/rows.ts";
import { isCommitted as isSettled } from "../../model/chain.ts";
import type { CellContent, EntryWords, LogContent } from "../../model/content.ts";
import { PICTURE_MESSAGES } from "../../scene/messages.ts";

/** An entry in one member's log. */
export interface LoggedCell extends LogCell, Pick<CellContent, "id" | "index" | "namesTerm"> {
  readonly isCommitted: boolean;
  /** A member learns an entry's outcome only when it applies it. */
  readonly isApplied: boolean;
}

export type CellWords = Omit<CellContent, "id" | "index" | "isSolid">;

export function logContents(
  view: Mirror,
  first: number,
  columns: number,
  language: Language,
  wordsOf: (cell: LoggedCell) => CellWords,
): LogContent[] {
  const { lang } = language;
  const messages = PICTURE_MESSAGES[lang];
  return logRows(view, language, first).map((row): LogContent => {
    const { before, entries, markerAt } = rowLayout(first, columns, row);
    const applied = view.members.get(row.id)?.applied ?? 0;
    const cells = entries.map((cell): CellContent => {
      const { index, term } = cell;
      const id = entryId({ index, term });
      const entry = tablesOf(view)?.entries?.get(id);
      // A member that is down has no commit index, so its entries look as the cluster knows them.
      const isKnown = row.role === "down" && isSettled(entry);
      const isCommitted = cell.isCommitted || isKnown || (row.role === "down" && entry === undefined);
      const words = wordsOf({ ...cell, id, isCommitted, isApplied: index <= applied || isKnown });
      return { ...words, id, index, isSolid: isCommitted };
    });
    const filled = before + cells.length;
    const snapshot = row.hasSnapshot ? before : 0;
    return {
      id: row.id,
      label: messages.logOf(nameOf(view, row.id)),
      cells,
      snapshot,
      filled,
      barAt: markerAt,
      note: filled === 0 && row.note ? [row.note] : [],
    };
  });
}

/** The words of an entry that concerns no lease or key. A label that has no verb here keeps its own words. */
export function ownWords({ kind, label }: Pick<LogCell, "kind" | "label">, lang: Lang): EntryWords {
  const { verbs, ownVerbs } = PICTURE_MESSAGES[lang];
  if (kind === "no-op") return { verb: verbs.noOp, glyph: "crown", name: "" };
  const [start, verb] = Object.entries(ownVerbs).find(([words]) => label.startsWith(words)) ?? [];
  if (start !== undefined && verb !== undefined) return { verb, glyph: null, name: label.slice(start.length).trim() };
  const words = label.split(" ");
  const name = words.length > 1 ? (words.pop() ?? "") : "";
  return { verb: [words.join(" "), words[0] ?? ""], glyph: null, name };
}
