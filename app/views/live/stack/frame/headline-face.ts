/** Shares the headline's room among its title, its sentence or steps, its actions, and what stands at its right. */
import { stepsFace, type StepsFace, stepsRoom, type StepWords, wordedSteps } from "../../../picture/faces/steps.ts";
import type { Room } from "../../../picture/scene/layout.ts";
import { type Ruler, SIZE_MIN, type Type } from "../../../picture/marks/text-fit.ts";
import type { HeadText } from "./head-text.ts";
import type { Measures } from "./measures.ts";

export interface HeadlineRoom {
  readonly measures: Measures;
  readonly width: number;
  /** The labels of the buttons after the second line. */
  readonly actions: readonly string[];
  /** It stands in the second line if the headline has no sentence. */
  readonly suggestion: string;
  /** Null if nothing is offered for the headline's right. */
  readonly asideWidth: number | null;
}

export interface HeadlineFace {
  readonly title: { readonly text: string; readonly type: Type; readonly room: number; readonly lines: number };
  readonly detail: { readonly type: Type; readonly room: number };
  readonly steps: StepsFace | null;
  /** The actions stand under the steps. */
  readonly hasActionRow: boolean;
  /** The row beside which the aside has room, if any. */
  readonly aside: "title" | "line" | null;
}

/** A title that would have to be smaller than this takes two lines, where it may. */
const TITLE_MIN = 15;
/** A title may shrink to this part of its size for what stands at its right. */
const TITLE_SHARE_MIN = 0.8;
/** With this much room, the usual titles fit, and a longer one keeps its size. */
const TITLE_ROOM_AMPLE = 640;
/** Two lines seldom break in the middle, so they hold this many times one line's text. */
const TWO_LINES = 1.7;
/** Those of `headline.module.css`. */
const LEADINGS = { title: 1.15, detail: 1.12 };
const ACTION: Type = { size: 15, weight: 500 };
const ACTION_GAP = 16;
const ASIDE_GAP = 16;

export function headlineFace(ruler: Ruler, text: HeadText, room: HeadlineRoom): HeadlineFace {
  const { detail, stages, chain, cause, isReason = false } = text;
  const { measures, width, actions, suggestion, asideWidth } = room;
  const { line: size, lines } = measures;
  const titleType: Type = { size: measures.title, weight: 700 };
  const lineType: Type = { size };

  const actionsWidth = actions.reduce((sum, label) => sum + ruler.roomFor(label, ACTION) + ACTION_GAP, 0);
  const reasonWidth = isReason ? ruler.roomFor(detail, lineType) + size : 0;
  const needs = (shown: StepWords): number => actionsWidth + reasonWidth + stepsRoom(ruler, stages ?? [], size, shown);
  // The reason says more than the step that is stuck, so it keeps its words for longer.
  const words = isReason && needs("current") > width ? "none" : "current";
  const worded =
    stages && wordedSteps(ruler, stages, { size, room: width - actionsWidth - reasonWidth }, measures.stepRows);
  const lineWidth = stages
    ? needs(worded ? "all" : "current")
    : actionsWidth + reasonWidth + ruler.roomFor(detail || suggestion, lineType);
  // Where only the current step has words, the title keeps an election's cause in sight.
  const hidesCause = cause !== undefined && !worded && stages?.[0]?.state === "done";
  const title = hidesCause ? cause + text.title : text.title;

  const beside = width - (asideWidth ?? 0) - ASIDE_GAP;
  const aside = asideWidth === null ? null : asideRow(beside, ruler.roomFor(title, titleType), lineWidth, measures);
  const titleRoom = aside === "title" ? beside : width;
  // A long title on a phone takes one of the lines under it.
  const titleLines = lines > 2 && ruler.roomFor(title, { ...titleType, size: TITLE_MIN }) > width ? 2 : 1;
  const hasActionRow = lines > 2 && titleLines === 1 && stages !== undefined && !isReason;

  const kind = chain?.kind ?? "write";
  const look = { kind, size, words, room: width - (hasActionRow ? 0 : actionsWidth), ...worded } as const;
  const offered = stages ? stepsFace(ruler, stages, look) : null;
  const besideSteps = width - actionsWidth - (offered?.width ?? 0);
  // A long reason on a phone needs the room of the numbers too.
  const isCrowded =
    isReason && ruler.wrap(detail, { size: SIZE_MIN }, besideSteps).length > Math.max(2, lines - titleLines);
  const steps = isCrowded ? null : offered;

  const detailRoom = isReason && !isCrowded ? besideSteps : width - actionsWidth;
  const oneLine = ruler.shrink(detail, lineType, detailRoom);
  const detailType = ruler.roomFor(detail, oneLine) <= detailRoom ? oneLine : { size: SIZE_MIN };
  const detailLines = stages && !isReason ? 0 : ruler.wrap(detail, detailType, detailRoom).length;
  const titleHeight = measures.head - detailLines * LEADINGS.detail * detailType.size;
  const type =
    titleLines > 1
      ? onTwoLines(ruler, title, titleType, { width: titleRoom, height: titleHeight })
      : ruler.shrink(title, titleType, titleRoom);
  return {
    title: { text: title, type, room: titleRoom, lines: titleLines },
    detail: { type: detailType, room: detailRoom },
    steps,
    hasActionRow,
    aside,
  };
}

function onTwoLines(ruler: Ruler, title: string, wished: Type, { width, height }: Room): Type {
  let size = Math.min(ruler.shrink(title, wished, TWO_LINES * width).size, Math.floor(height / (2 * LEADINGS.title)));
  while (size > SIZE_MIN && ruler.wrap(title, { ...wished, size }, width).length > 2) size -= 1;
  return { ...wished, size: Math.max(SIZE_MIN, size) };
}

function asideRow(room: number, title: number, line: number, { hasTallAside }: Measures): HeadlineFace["aside"] {
  const least = title * (room < TITLE_ROOM_AMPLE || !hasTallAside ? TITLE_SHARE_MIN : 1);
  if (hasTallAside) return Math.max(least, line) <= room ? "title" : null;
  return least <= room ? "title" : line <= room ? "line" : null;
}
