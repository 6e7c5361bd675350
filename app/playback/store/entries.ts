/** What the entries of logs say, and whether they count. */
import type { LogCell, LogView, ProcessId, View } from "../../../engine/index.ts";

export function cellAt(log: LogView | undefined, index: number): LogCell | undefined {
  return log?.cells[index - log.firstIndex];
}

/** Whether anybody knows this member's entry to be committed. The member itself may hear of it later. */
export function counts({ members, logs }: Pick<View, "members" | "logs">, id: ProcessId, index: number): boolean {
  const term = cellAt(logs.get(id), index)?.term;
  for (const other of members.values())
    if (other.commit >= index && cellAt(logs.get(other.id), index)?.term === term) return true;
  return false;
}

/** @param leads the words for the empty entry with which a leader begins */
export function entryWords(
  { kind, label, term }: LogCell,
  { leaderships }: Pick<View, "leaderships">,
  leads: (id: string) => string,
): string {
  if (kind !== "no-op") return label;
  const leader = leaderships.findLast((leadership) => leadership.term === term)?.leader;
  return leader === undefined ? "·" : leads(leader);
}
