/** Decides which controls have a place in the picture's bar, and which are under "More controls". */
import type { BarFault } from "../choices.ts";

export type Tool = BarFault | "guide" | "stepBack" | "stepThrough" | "code";

export interface ToolNeeds {
  readonly width: number;
  readonly isStepping: boolean;
  readonly hasLock: boolean;
  /** The clients are terminals, which have no program to show or step through. */
  readonly hasTerminals?: boolean;
  /** The fault whose button offers a repair, or else the crash. */
  readonly first: BarFault;
  readonly isEmbed: boolean;
  /** The next step towards a lost update is offered. */
  readonly hasGuide?: boolean;
}

const ALL_FROM = { playing: 1100, stepping: 1300 };

export function placeTools({
  width,
  isStepping,
  hasLock,
  hasTerminals,
  first,
  isEmbed,
  hasGuide,
}: ToolNeeds): Record<"row" | "menu", Tool[]> {
  const faults: Tool[] = hasLock ? ["crash", "pause", "partition"] : ["crash", "partition"];
  const places = isEmbed && width < 800 && width >= 520 ? 1 : 2;
  if (hasTerminals && places === 1) return { row: [first], menu: faults.filter((one) => one !== first) };
  if (hasTerminals) return { row: faults, menu: [] };
  const usual: Tool[] = isStepping ? [...faults, "stepBack", "stepThrough", "code"] : [...faults, "stepThrough"];
  const isWide = width >= ALL_FROM[isStepping ? "stepping" : "playing"];
  const urgent: Tool[] = [...(isStepping ? (["stepBack"] as const) : []), first, "crash", "stepThrough"];
  const kept = [...new Set(urgent)].slice(0, places);
  const plain = isWide ? usual : usual.filter((one) => kept.includes(one));
  // The offer is long, so it takes the place of all but the first button and the pause.
  const beside = usual.filter((one) => one === first || (isWide && one !== "stepThrough" && one !== "partition"));
  const row: Tool[] = hasGuide ? [...beside, "guide"] : plain;
  return { row, menu: [...new Set<Tool>([...usual, "code"])].filter((tool) => !row.includes(tool)) };
}
