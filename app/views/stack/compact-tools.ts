/** Decides which of the compact layout's controls are in its row, and which are under "More controls". */

export type Tool = "pause" | "partition" | "stepBack" | "stepThrough" | "code" | "settings";

export interface ToolNeeds {
  readonly isNarrow: boolean;
  readonly hasLab: boolean;
  readonly isStepping: boolean;
  /** The lock's settings have no row of their own. */
  readonly hasSettings: boolean;
}

const listed = (...tools: (Tool | false)[]): Tool[] => tools.filter((tool) => tool !== false);

export function placeTools({ isNarrow, hasLab, isStepping, hasSettings }: ToolNeeds): Record<"row" | "menu", Tool[]> {
  const isTight = isNarrow && hasLab;
  const faults = listed(!isStepping && "pause", "partition");
  return {
    row: listed(
      ...(isTight ? [] : faults),
      isStepping && "stepBack",
      hasLab && !(isStepping && isTight) && "stepThrough",
      hasLab && !hasSettings && "code",
    ),
    menu: listed(
      ...(isTight ? faults : []),
      isTight && isStepping && "stepThrough",
      ...(hasLab && hasSettings ? (["code", "settings"] as const) : []),
    ),
  };
}
