/** The console's command history, for the up and down keys. */
const HISTORY_MAX = 500;

export interface ShellHistory {
  readonly lines: readonly string[];
  /** The index of the line shown. `lines.length` means the draft. */
  readonly at: number;
  /** The text that was being typed when history navigation began. */
  readonly draft: string;
}

export const EMPTY_HISTORY: ShellHistory = { lines: [], at: 0, draft: "" };

/** Records an entered line, unless it is blank or repeats the previous one. */
export function entered(history: ShellHistory, line: string): ShellHistory {
  const repeated = line.trim() === "" || history.lines.at(-1) === line;
  const lines = repeated ? history.lines : [...history.lines, line].slice(-HISTORY_MAX);
  return { lines, at: lines.length, draft: "" };
}

/** Moves one line up (-1) or down (+1). `typed` is the current input. */
export function walked(history: ShellHistory, by: -1 | 1, typed: string): ShellHistory {
  const draft = history.at === history.lines.length ? typed : history.draft;
  return { ...history, draft, at: Math.max(0, Math.min(history.lines.length, history.at + by)) };
}

export const shownLine = ({ lines, at, draft }: ShellHistory): string => lines[at] ?? draft;
