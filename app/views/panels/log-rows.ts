/** Builds the rows of the log grid, with a row per index and a column per member. */
import {
  LOG_WINDOW,
  type LogView,
  type MemberView,
  type ProcessId,
  type SimulationView,
} from "../../../engine/index.ts";
import type { Language } from "../../i18n/language.ts";
import { cellAt, counts, entryLabel } from "../../playback/store/entries.ts";

type Logs = Pick<SimulationView, "members" | "logs" | "leaderships">;

export interface LogBox {
  readonly id: ProcessId;
  readonly is: "counts" | "open" | "gone" | "none";
  readonly words: string;
  readonly term: number;
  /** The number of columns that the box spans. */
  readonly span: number;
}

/** The approximate number of characters that fit in a row. */
const LETTERS = 42;

/** A label that is too long for one column spans the neighbouring members that have the same entry. */
export function rowOf({ text }: Language, view: Logs, ids: readonly ProcessId[], index: number): readonly LogBox[] {
  const row: LogBox[] = [];
  for (const id of ids) {
    const log = view.logs.get(id);
    const cell = cellAt(log, index);
    const isGone = log !== undefined && index < log.firstIndex;
    const is = cell ? (counts(view, id, index) ? "counts" : "open") : isGone ? "gone" : "none";
    const gone = isGone && !isCutShort(log) ? text("log.column.snapshot") : "";
    const words = cell ? entryLabel(cell, text("entry.leads")) : gone;
    const [last, term] = [row.at(-1), cell?.term ?? 0];
    if (last?.words === words && last.term === term && words.length * ids.length > LETTERS)
      row[row.length - 1] = { ...last, span: last.span + 1 };
    else row.push({ id, is, words, term, span: 1 });
  }
  return row;
}

export function cellState(member: Pick<MemberView, "applied" | "commit" | "durable">, index: number) {
  if (index <= member.applied) return "applied";
  if (index <= member.commit) return "committed";
  return index <= member.durable ? "durable" : "volatile";
}

/** Whether earlier entries are missing because of the view's window, rather than because of a snapshot. */
function isCutShort({ firstIndex, cells }: LogView): boolean {
  return firstIndex > 1 && cells.length >= LOG_WINDOW;
}

/** Describes one member's entry in full. */
export function describeEntry({ text }: Language, view: Logs, id: ProcessId, index: number): string {
  const [member, log] = [view.members.get(id), view.logs.get(id)];
  const cell = cellAt(log, index);
  if (log !== undefined && index < log.firstIndex)
    return text(isCutShort(log) ? "log.older" : "log.compacted", { member: id, index: log.firstIndex - 1 });
  if (member === undefined || cell === undefined) return text("log.none", { member: id, index });
  const what = cell.kind === "no-op" ? text("log.kind.no-op") : text(`log.kind.${cell.kind}`, { label: cell.label });
  return text("log.entry", {
    member: id,
    index,
    what,
    term: cell.term,
    state: text(`log.state.${cellState(member, index)}`),
  });
}

/** Describes the first uncommitted entry in these rows. Null if all are committed. */
export function describeUncommitted({ text }: Language, rows: readonly (readonly LogBox[])[]): string | null {
  const copies = (boxes: readonly LogBox[]): number => boxes.reduce((sum, { span }) => sum + span, 0);
  for (const row of rows) {
    const open = row.find(({ is }) => is === "open");
    // The entries inside a snapshot are unknown here.
    if (open === undefined || row.some(({ is }) => is === "gone")) continue;
    const figures = {
      words: open.words,
      count: copies(row.filter(({ term }) => term === open.term)),
      all: copies(row),
    };
    return text(row.some(({ is }) => is === "counts") ? "log.lost" : "log.open", figures);
  }
  return null;
}
