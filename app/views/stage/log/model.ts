/** Every member's log on one index axis. */
import {
  isDown,
  type LogCell,
  type LogView,
  type MemberRole,
  type MemberState,
  type ProcessId,
} from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { defineMessages } from "../../../i18n/messages.ts";

const MESSAGES = defineMessages({
  en: { endsAt: (index: number) => (index === 0 ? "empty" : `← ends at index ${index}`) },
  zh: { endsAt: (index) => (index === 0 ? "空" : `← 止于索引 ${index}`) },
});

export interface LogRow {
  readonly id: ProcessId;
  readonly role: MemberRole | "down";
  readonly commit: number;
  /** The index of the first of `entries`. */
  readonly firstIndex: number;
  readonly entries: readonly LogCell[];
  /** Whether the entries before `firstIndex` are in a snapshot. Otherwise they are only missing from the model. */
  readonly hasSnapshot: boolean;
  /** What the newest leader keeps for this follower. */
  readonly progress: Readonly<Record<"match" | "next", number>> | undefined;
  /** Shown after the last entry, if there is room. */
  readonly note?: string | undefined;
}

/** A log that ends before the first column says where it ends. */
export function logRow(
  { id, role, liveness, commit }: MemberState,
  { firstIndex, cells }: LogView,
  { first, lang }: { readonly first: number; readonly lang: Lang },
  own: Pick<LogRow, "hasSnapshot" | "progress" | "note">,
): LogRow {
  const lastIndex = firstIndex + cells.length - 1;
  const note = first > 1 && lastIndex < first ? MESSAGES[lang].endsAt(lastIndex) : own.note;
  return { ...own, id, role: isDown(liveness) ? "down" : role, commit, firstIndex, entries: cells, note };
}

export interface LogCursor {
  readonly id: ProcessId;
  readonly index: number;
}

/** Splits a row's columns into those before its first entry, those with entries, and the empty ones after them. */
export function rowLayout(first: number, columns: number, row: LogRow) {
  const before = Math.max(0, Math.min(columns, row.firstIndex - first));
  const start = first + before;
  const offset = Math.max(0, start - row.firstIndex);
  const entries = row.entries.slice(offset, offset + columns - before).map((entry, i, shown) => ({
    ...entry,
    index: start + i,
    isCommitted: start + i <= row.commit,
    namesTerm: shown[i - 1]?.term !== entry.term,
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
