/** The visible part of each member's log, in a verb and a name for each entry. */
import { entryId, type EntryView, type LogCell, type ProcessId } from "../../../../../engine/index.ts";
import type { Language } from "../../../../i18n/language.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { rowLayout } from "../../log/model.ts";
import { logRows } from "../../log/rows.ts";
import { isCommitted as isSettled } from "../chain.ts";
import { entryText, keyName, type Naming } from "../entry-text.ts";
import { STACK_MESSAGES } from "../messages.ts";
import { namingOf } from "../naming.ts";
import type { GlyphName } from "./glyphs.ts";
import { PICTURE_MESSAGES } from "./messages.ts";
import type { Wordings } from "./text-fit.ts";

export interface EntryWords {
  readonly verb: Wordings;
  readonly glyph: GlyphName | null;
  /** A client's letter, or a key's name. */
  readonly name: string;
}

export interface CellFace extends EntryWords {
  /** The entry's id. */
  readonly id: string;
  readonly index: number;
  readonly term: number;
  /** Colour never stands alone, so the first visible entry of each term names it. */
  readonly namesTerm: boolean;
  readonly isCommitted: boolean;
  /** The accessible name. */
  readonly label: string;
}

export interface LogFace {
  readonly id: ProcessId;
  readonly cells: readonly CellFace[];
  /** The number of columns whose entries are in a snapshot. */
  readonly snapshot: number;
  /** The number of columns up to the log's end. */
  readonly filled: number;
  /** The number of columns before the commit bar. Null if it is out of sight, or the member is down. */
  readonly barAt: number | null;
  /** Says where a log ends that has no visible entry. */
  readonly note: string | undefined;
}

export function logFaces(view: Mirror, first: number, columns: number, language: Language): LogFace[] {
  const { lang } = language;
  const messages = PICTURE_MESSAGES[lang];
  const naming = namingOf(view, lang);
  return logRows(view, language, first).map((row): LogFace => {
    const { before, entries, markerAt } = rowLayout({ first, columns, fields: [], rows: [] }, row);
    const applied = view.members.get(row.id)?.applied ?? 0;
    const cells = entries.map((cell): CellFace => {
      const { index, term, namesTerm } = cell;
      const id = entryId({ index, term });
      const entry = view.etcd?.entries.get(id);
      // A member that is down has no commit index, so its entries look as the cluster knows them.
      const isKnown = row.role === "down" && isSettled(entry);
      const isCommitted = cell.isCommitted || isKnown || (row.role === "down" && entry === undefined);
      const words = (entry && entryWords(entry, index <= applied || isKnown, naming)) ?? ownWords(cell, naming);
      const what = (entry && entryText(entry, naming)?.join(" ")) ?? (cell.label || words.verb.join(""));
      const label = messages.entry(index, what, term, isCommitted ? messages.committed : messages.uncommitted);
      return { ...words, id, index, term, namesTerm, isCommitted, label };
    });
    const filled = before + cells.length;
    const snapshot = row.hasSnapshot ? before : 0;
    return { id: row.id, cells, snapshot, filled, barAt: markerAt, note: filled === 0 ? row.note : undefined };
  });
}

/**
 * Null for an entry that concerns no lease or key.
 * @param isApplied a member learns an entry's outcome only when it applies it
 */
export function entryWords(entry: EntryView, isApplied: boolean, naming: Naming): EntryWords | null {
  const { verbs } = PICTURE_MESSAGES[naming.lang];
  const { action, owner, counts, isTxn } = entry;
  if (action === "other") return null;
  if (action === "grant" || action === "revoke")
    return { verb: verbs[action], glyph: "lease", name: owner === null ? "" : naming.nameOf(owner) };
  const name = subjectOf(entry, naming);
  if (!isApplied || counts === undefined) return { verb: isTxn ? verbs.tries : verbs[action], glyph: "key", name };
  if (counts.put + counts.deleted > 0) return { verb: verbs[action], glyph: "key", name };
  return { verb: isTxn ? verbs.failed : verbs.unchanged, glyph: "cross", name };
}

/** A lock's key is called after its owner, and a key for which the clients compete after the client that asked. */
function subjectOf(entry: EntryView, naming: Naming): string {
  const { owner, client, keys } = entry;
  const name = keyName(entry, naming);
  if (owner !== null && name === STACK_MESSAGES[naming.lang].keyOf(naming.nameOf(owner))) return naming.nameOf(owner);
  const [key] = keys;
  const isShared = key === undefined || (naming.lock !== null && key.endsWith(naming.lock));
  return isShared && client !== null ? naming.nameOf(client) : name;
}

function ownWords({ kind, label }: LogCell, { lang }: Naming): EntryWords {
  if (kind === "no-op") return { verb: PICTURE_MESSAGES[lang].verbs.noOp, glyph: "crown", name: "" };
  const words = label.split(" ");
  const name = words.length > 1 ? (words.pop() ?? "") : "";
  return { verb: [words.join(" "), words[0] ?? ""], glyph: null, name };
}
