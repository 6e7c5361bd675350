/** Reads log entries for display, and finds out whether they are committed. */
import type { LogCell, LogView, ProcessId, SimulationView } from "../../../engine/index.ts";

export function cellAt(log: LogView | undefined, index: number): LogCell | undefined {
  return log?.cells[index - log.firstIndex];
}

/** Whether any member knows that this member's entry is committed. The member itself may learn it later. */
export function counts(
  { members, logs }: Pick<SimulationView, "members" | "logs">,
  id: ProcessId,
  index: number,
): boolean {
  const term = cellAt(logs.get(id), index)?.term;
  for (const other of members.values())
    if (other.commit >= index && cellAt(logs.get(other.id), index)?.term === term) return true;
  return false;
}

/** @param noOp the label for the empty entry that a new leader appends */
export function entryLabel({ kind, label }: LogCell, noOp: string): string {
  return kind === "no-op" ? noOp : label;
}

/** An entry of the logs that the run began with. Its value only repeats its term, so several entries share it. */
export const isTyped = ({ term, label }: Pick<LogCell, "term" | "label">): boolean => label === `t${term}`;
