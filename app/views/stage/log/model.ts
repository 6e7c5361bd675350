/** The view model of the log grid: every member's log on one index axis. */
import {
  isDown,
  type LogCell,
  type LogView,
  type MemberRole,
  type MemberState,
  type ProcessId,
} from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { LOG_MESSAGES } from "./messages.ts";

export interface LogModel {
  /** The index in the first column. */
  readonly first: number;
  readonly columns: number;
  /** By default, only the first visible entry of a term names it. */
  readonly namesEveryTerm?: boolean;
  /** Each cell has its term and no value, as in the figures of the Raft paper. */
  readonly showsOnlyTerms?: boolean;
  /** The headings of the columns to the right of the entries. */
  readonly fields: readonly string[];
  readonly rows: readonly LogRow[];
  /** A last row: its heading, and then a text for each column. */
  readonly footer?: readonly string[];
}

export interface LogRow {
  readonly id: ProcessId;
  readonly role: MemberRole | "down";
  /** Shown with the member's name. */
  readonly status: string;
  readonly commit: number;
  /** The index of the first of `entries`. */
  readonly firstIndex: number;
  readonly entries: readonly (LogCell & { readonly isMarked?: boolean })[];
  /** Whether the entries before `firstIndex` are in a snapshot. Otherwise they are only missing from the model. */
  readonly hasSnapshot: boolean;
  readonly fields: readonly { readonly text: string; readonly isViolation?: boolean }[];
  /** Shown after the last entry, if there is room. */
  readonly note?: string | undefined;
  /** Shown before the note, or instead of the fields if there is no room. */
  readonly action?: { readonly label: string; readonly run: () => void };
}

/**
 * A member's row, in both playback modes. A log that ends before the first column says where it ends.
 *
 * @param own what the view adds: a story shows terms and values, and the sandbox roles and the leader's indexes
 */
export function logRow(
  { id, role, liveness, commit }: MemberState,
  { firstIndex, cells }: LogView,
  { first, lang }: { readonly first: number; readonly lang: Lang },
  own: Pick<LogRow, "status" | "hasSnapshot" | "fields" | "note" | "action">,
): LogRow {
  const lastIndex = firstIndex + cells.length - 1;
  const note = first > 1 && lastIndex < first ? LOG_MESSAGES[lang].endsAt(lastIndex) : own.note;
  return { ...own, id, role: isDown(liveness) ? "down" : role, commit, firstIndex, entries: cells, note };
}

export interface LogCursor {
  readonly id: ProcessId;
  readonly index: number;
}

/** Splits a row's columns into those before its first entry, those with entries, and the empty ones after them. */
export function rowLayout({ first, columns, namesEveryTerm = false }: LogModel, row: LogRow) {
  const before = Math.max(0, Math.min(columns, row.firstIndex - first));
  const start = first + before;
  const offset = Math.max(0, start - row.firstIndex);
  const entries = row.entries.slice(offset, offset + columns - before).map((entry, i, shown) => ({
    ...entry,
    index: start + i,
    isCommitted: start + i <= row.commit,
    namesTerm: namesEveryTerm || shown[i - 1]?.term !== entry.term,
  }));
  const committed = row.commit - first + 1;
  // commitIndex is volatile, so a member that is down has none.
  const hasMarker = row.role !== "down" && committed >= 0 && committed <= columns;
  return { before, entries, after: columns - before - entries.length, markerAt: hasMarker ? committed : null };
}

/** Abbreviates a membership change for a narrow cell: "add learner n4" becomes "+n4". */
export function shortChange(label: string): string {
  return label
    .replaceAll(/add \w+ /g, "+")
    .replaceAll("remove ", "−")
    .replaceAll(",", "");
}
