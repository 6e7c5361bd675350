/** Decides which controls have a place in the picture's bar, and which are under "More controls". */
import { PHONE_BELOW } from "../../../picture/scene/layout.ts";
import type { BarFault } from "../choices.ts";
import type { GuideStage } from "./guide.ts";

export type Tool = BarFault | "stepBack" | "stepThrough" | "code" | "write" | "read" | "incidents";

export interface ToolNeeds {
  readonly width: number;
  readonly isStepping: boolean;
  readonly hasLock: boolean;
  /** The clients are terminals, which have no program to show or step through. */
  readonly hasTerminals?: boolean;
  /** The user writes and reads a register. */
  readonly hasRegister?: boolean;
  /** The view is not the picture. It has its own code and its own next step, so the bar has only faults. */
  readonly isPlain?: boolean;
  /** Its servers are independent, so none of them leads. */
  readonly isLeaderless?: boolean;
  readonly hasIncidents?: boolean;
  readonly isEmbed: boolean;
  /** The playback controls stand in a row of their own. */
  readonly hasOwnRow?: boolean;
}

const ALL_FROM = { playing: 1240, stepping: 1300 };
const TWO_FROM = { page: 700, embed: 800 };
const THREE_FROM = { stack: 960, register: 860 };
const TWO_OFFERS_FROM = { usual: 1400, afterLuck: 1340, staleLeader: 1200 };

/** Below this width, the bar has smaller buttons, and an offer takes the place of the list of branches. */
export const AMPLE_FROM = ALL_FROM.playing;

type PlacedTools = Record<"row" | "menu", Tool[]>;

/** The row does not depend on the moment, so no fault moves a button. */
export function placeTools(needs: ToolNeeds): PlacedTools {
  const { row, menu } = placeOwnTools(needs);
  if (!needs.hasIncidents) return { row, menu };
  const hasRoom = needs.hasTerminals && !needs.isPlain && (needs.hasOwnRow || needs.width >= THREE_FROM.stack);
  return hasRoom ? { row: [...row, "incidents"], menu } : { row, menu: ["incidents", ...menu] };
}

function placeOwnTools(needs: ToolNeeds): PlacedTools {
  if (needs.hasRegister) return registerTools(needs);
  const faults = faultsOf(needs);
  const faultsInRow = rowOf(faults, needs);
  // A plain view has many controls of its own, among them a button that pauses each client.
  if (needs.isPlain) return withMenu(faultsInRow.filter((tool) => tool !== "partition").slice(0, 1), faults);
  if (needs.hasTerminals) return withMenu(faultsInRow, faults);
  if (!needs.isStepping) return withMenu(rowOf([...faults, "stepThrough"], needs), [...faults, "stepThrough", "code"]);
  const tools: Tool[] = [...faults, "stepBack", "stepThrough", "code"];
  return withMenu(rowOf(tools, needs), tools);
}

function registerTools({ width, hasOwnRow }: ToolNeeds): PlacedTools {
  const tools: Tool[] = ["write", "crash", "partition", "read"];
  return withMenu(tools.slice(0, hasOwnRow || width >= THREE_FROM.register ? 3 : 2), tools);
}

function faultsOf({ isLeaderless, hasLock }: ToolNeeds): Tool[] {
  return [...(isLeaderless ? [] : (["crash"] as const)), ...(hasLock ? (["pause"] as const) : []), "partition"];
}

const withMenu = (row: Tool[], all: readonly Tool[]): PlacedTools => ({
  row,
  menu: all.filter((tool) => !row.includes(tool)),
});

/** The tools that have room, in their order. */
function rowOf(tools: Tool[], needs: ToolNeeds): Tool[] {
  const places = needs.isStepping ? placesWhileStepping(needs) : placesWhilePlaying(needs);
  if (places === "all") return tools;
  const urgent: Tool[] = ["crash", needs.isStepping ? "stepBack" : "stepThrough", "pause", "partition"];
  const kept = urgent.filter((tool) => tools.includes(tool)).slice(0, places);
  return tools.filter((tool) => kept.includes(tool));
}

function placesWhilePlaying({ width, hasOwnRow, isEmbed }: ToolNeeds): number | "all" {
  if (hasOwnRow || width >= ALL_FROM.playing) return "all";
  if (width >= THREE_FROM.stack) return 3;
  return width >= PHONE_BELOW && width < TWO_FROM[isEmbed ? "embed" : "page"] ? 1 : 2;
}

function placesWhileStepping({ width, hasOwnRow }: ToolNeeds): number | "all" {
  if (width >= ALL_FROM.stepping) return "all";
  return hasOwnRow || width >= THREE_FROM.stack ? 3 : 2;
}

/** The next step towards a lost update, the crash before the copy, a write to a stale leader, or a repair by its place. */
export type MomentOffer = "guide" | "beforeCopy" | "staleWrite" | number;

/** An invitation to a further fault gives way to a repair, but the later steps towards a lost update come first. */
export function placeOffers(
  { width, isStepping, hasOwnRow }: ToolNeeds,
  repairs: number,
  guide: GuideStage | null,
  wasLucky = false,
  hasStaleLeader = false,
): Record<"row" | "menu", MomentOffer[]> {
  const all: MomentOffer[] = Array.from({ length: repairs }, (_, place) => place);
  if (guide !== null) all.splice(guide === "invites" ? 1 : 0, 0, "guide");
  if (wasLucky) all.splice(all.indexOf(0) + 1, 0, "beforeCopy");
  // Healing would depose that leader, so the write comes first.
  if (hasStaleLeader) all.unshift("staleWrite");
  const isWide = width >= TWO_OFFERS_FROM[hasStaleLeader ? "staleLeader" : wasLucky ? "afterLuck" : "usual"];
  const places = hasOwnRow === true || (isWide && !isStepping) ? 2 : 1;
  return { row: all.slice(0, places), menu: all.slice(places) };
}
