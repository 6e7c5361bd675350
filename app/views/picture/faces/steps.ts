/** A chain's numbered steps on one or two rows. Where their words do not all fit, only the current step has them. */
import { type Chain, changesLeader, type StepModel } from "../model/chain.ts";
import type { Figure, Paint } from "../marks/marks.ts";
import { coin, figure, type Piece, row, words } from "../marks/pieces.ts";
import { type Ruler, SIZE_MIN, type Type } from "../marks/text-fit.ts";

export type Step = Pick<StepModel, "state" | "text">;

/** The steps that have room for their words. */
export type StepWords = "all" | "current" | "none";

export interface StepFace extends Figure, Step {
  readonly isCurrent: boolean;
  /** Null if it has no room for them. */
  readonly words: Figure | null;
}

/** The steps are placed from the corner of their own row. */
export interface StepsFace {
  readonly width: number;
  readonly height: number;
  readonly steps: readonly StepFace[];
}

export interface StepsLook {
  readonly kind: Chain["kind"];
  readonly size: number;
  readonly words: StepWords;
  /** A current step that is wider takes two lines. */
  readonly room: number;
  /** The number of steps in the first row. Default: all. */
  readonly firstRow?: number;
}

/** In ems. */
const GAPS = { beforeWords: 0.35, afterWords: 0.65, between: 0.3 };
const LEADING = 1.45;
const ROW_GAP = 1;
/** Steps shrink by at most this much before they take a second row. */
const SHRINK_MAX = 2;

const numberTypeOf = (size: number): Type => ({ size: Math.max(SIZE_MIN, 0.85 * size), weight: 600 });
const diameterOf = (size: number): number => 1.5 * numberTypeOf(size).size;

/** The room that the steps need in one row. Any of them may become the current one, so the choice holds while they advance. */
export function stepsRoom(ruler: Ruler, steps: readonly Step[], size: number, shown: StepWords): number {
  const bold = steps.map(({ text }) => ruler.roomFor(text, { size, weight: 700 }));
  if (shown === "none") return 2 * size * steps.length;
  if (shown === "current") return Math.max(0, ...bold) + 9 * size;
  const plain = steps.map(({ text }) => ruler.widthOf(text, { size }));
  const frame = diameterOf(size) + (GAPS.beforeWords + GAPS.afterWords + GAPS.between) * size;
  return plain.reduce(
    (sum, width) => sum + width + frame,
    Math.max(0, ...plain.map((width, i) => (bold[i] ?? 0) - width)),
  );
}

/** The largest size at which every step has its words, and the length of the first row. Null if there is none. */
export function wordedSteps(
  ruler: Ruler,
  steps: readonly Step[],
  { size: wished, room }: Pick<StepsLook, "size" | "room">,
  rows: 1 | 2,
): Required<Pick<StepsLook, "size" | "words" | "firstRow">> | null {
  const sizes = Array.from({ length: wished - SIZE_MIN + 1 }, (_, i) => wished - i);
  const halves = rows === 1 ? [] : [Math.ceil(steps.length / 2), Math.floor(steps.length / 2)];
  const choices = [
    ...sizes.slice(0, SHRINK_MAX + 1).map((size) => ({ size, firstRow: steps.length })),
    ...sizes.flatMap((size) => halves.map((firstRow) => ({ size, firstRow }))),
  ];
  const choice = choices.find(({ size, firstRow }) =>
    [steps.slice(0, firstRow), steps.slice(firstRow)].every((some) => stepsRoom(ruler, some, size, "all") <= room),
  );
  return choice === undefined ? null : { ...choice, words: "all" };
}

export function stepsFace(ruler: Ruler, steps: readonly Step[], look: StepsLook): StepsFace {
  const { size, firstRow = steps.length } = look;
  const hasTwoRows = firstRow < steps.length;
  const parts = partsOf(ruler, steps, look);
  const least = look.words === "all" && !hasTwoRows ? LEADING * size : diameterOf(size);
  const height = Math.max(least, ...parts.map(({ said }) => said?.height ?? 0));
  const rows = [
    placedInRow(parts.slice(0, firstRow), height / 2, size),
    placedInRow(parts.slice(firstRow), height / 2 + height + ROW_GAP, size),
  ];
  return {
    width: Math.max(...rows.map(({ width }) => width)),
    height: hasTwoRows ? 2 * height + ROW_GAP : height,
    steps: rows.flatMap(({ faces }) => faces),
  };
}

/** A step that has been measured, and has no place yet. */
interface Part extends Step {
  readonly isCurrent: boolean;
  readonly number: Piece;
  readonly said: Piece | null;
}

/** The room for one step's words beside so many numbers. */
const roomBeside = ({ size, room }: StepsLook, numbers: number): number =>
  room - numbers * (diameterOf(size) + GAPS.between * size) - (GAPS.beforeWords + GAPS.afterWords) * size;

/** Beside a phone's buttons, the current step's words may need the room of the other numbers. */
function needsWholeRow(ruler: Ruler, text: string, look: StepsLook, numbers: number): boolean {
  const type: Type = { size: look.size, weight: 700 };
  const room = roomBeside(look, numbers);
  const lines = ruler.wrap(text, type, room);
  return lines.length > 2 || lines.some((line) => ruler.roomFor(line, type) > room);
}

function partsOf(ruler: Ruler, steps: readonly Step[], look: StepsLook): Part[] {
  const { kind, size } = look;
  const current = steps.find(({ state }) => state !== "done") ?? steps.at(-1);
  const isAlone = look.words === "current" && needsWholeRow(ruler, current?.text ?? "", look, steps.length);
  const room = roomBeside(look, isAlone ? 1 : steps.length);
  const all = steps.map((step, i): Part => {
    const { state, text } = step;
    const isCurrent = step === current;
    const hue = state === "stuck" || state === "failed" ? "danger-ink" : changesLeader(kind) ? "asking" : "cause";
    const ink = isCurrent ? hue : state === "to-come" ? "ink-2" : "ink";
    const hasWords = look.words === "all" || (look.words === "current" && isCurrent);
    const type: Type = { size, weight: isCurrent ? 700 : 400 };
    const said = hasWords ? words(ruler, text, type, ink, { room, lines: 2, leading: 1 }) : null;
    return {
      state,
      text,
      isCurrent,
      number: numberOf(ruler, i + 1, size, state === "to-come" ? null : hue, ink),
      said,
    };
  });
  return isAlone ? all.filter(({ isCurrent }) => isCurrent) : all;
}

/** @param y of the row's middle line */
function placedInRow(parts: readonly Part[], y: number, size: number): { faces: StepFace[]; width: number } {
  let x = 0;
  const faces = parts.map(({ number, said, ...step }): StepFace => {
    const start = { x, y };
    const { box } = figure(row(GAPS.beforeWords * size, number, said), start);
    x += box.width + (GAPS.between + (said ? GAPS.afterWords : 0)) * size;
    const worded = said && figure(said, { x: start.x + diameterOf(size) + GAPS.beforeWords * size, y });
    return { ...step, box, marks: figure(number, start).marks, words: worded };
  });
  return { faces, width: Math.max(0, x - GAPS.between * size) };
}

/** @param fill null for a step that is still to come, whose number is hollow */
function numberOf(ruler: Ruler, n: number, size: number, fill: Paint | null, ink: Paint): Piece {
  const digit = words(ruler, String(n), numberTypeOf(size), fill === null ? ink : "paper");
  return coin(digit, diameterOf(size), fill === null ? { edge: { paint: "line-strong", width: 1.5 } } : { fill });
}
