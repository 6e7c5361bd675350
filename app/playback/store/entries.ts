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

/** @param noOp the label for the empty entry that a new leader appends */
export function entryWords({ kind, label }: LogCell, noOp: string): string {
  return kind === "no-op" ? noOp : label;
}
