/** Decides which queue entries and which clients' cards the lock's stage has room for. */
import type { LabView, ProcessId } from "../../../../engine/index.ts";
import { type LockRow, rowsOf } from "../../../shared/view/lock-facts.ts";
import { type ClientRow, clientRows } from "../../stage/lock/card-model.ts";
import { lostHoldOf } from "./queue.tsx";

export interface Arrangement {
  /** Each client and its entry are one row of the queue. */
  readonly isStacked: boolean;
  readonly columns: number;
  readonly entries: readonly LockRow[];
  /** The number of further entries that the queue mentions. */
  readonly hidden: number;
  readonly cards: readonly ClientRow[];
  /** If not all clients have room, they are tiles, and only one has a card. */
  readonly crowd: readonly ClientRow[] | null;
}

/** In pixels at a 16 px root font. */
const COLUMN = 205;
const COLUMNS = { least: 3, most: 4 };

export function sideBySide(lab: LabView, selected: ProcessId | null, width: number): Arrangement {
  // A stale holder's entry is gone, but it explains the failure, so it stays on show until its client notices.
  const entries = rowsOf(lab).filter(({ place, client }) => place !== null || lostHoldOf(lab, client));
  const room = Math.min(COLUMNS.most, Math.max(COLUMNS.least, Math.floor(width / COLUMN)));
  return { ...fitted(entries, clientRows(lab), selected, room), isStacked: false };
}

export function stacked(lab: LabView, selected: ProcessId | null): Arrangement {
  const rows = rowsOf(lab);
  const entries = rows.filter(({ place }) => place !== null);
  const usual = { ...fitted(entries, clientRows(lab), selected, COLUMNS.least), isStacked: true };
  // Above a crowd's tiles, a phone has room only for the holder's entry.
  if (usual.crowd !== null) return { ...usual, entries: entries.slice(0, 1), hidden: 0 };
  return { ...usual, cards: usual.cards.toSorted((a, b) => rows.indexOf(a) - rows.indexOf(b)) };
}

/** @param room how many entries or cards fit side by side */
function fitted(
  all: readonly LockRow[],
  clients: readonly ClientRow[],
  selected: ProcessId | null,
  room: number,
): Omit<Arrangement, "isStacked"> {
  const columns = Math.min(room, Math.max(clients.length, all.length, 2));
  const entries = all.slice(0, all.length > columns ? columns - 1 : columns);
  const queue = { columns, entries, hidden: all.length - entries.length };
  if (clients.length <= room) return { ...queue, cards: clients, crowd: null };
  const focus =
    clients.find(({ client }) => client.id === selected) ?? clients.find(({ client }) => client.believes) ?? clients[0];
  return { ...queue, cards: clients.filter((row) => row === focus), crowd: clients };
}
