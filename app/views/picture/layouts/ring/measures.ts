/** What the layouts of Raft's own picture share: their measures, the rows of the logs, and the clients' cards. */
import { type Box, clamp, type Point } from "../../marks/geometry.ts";
import type { LaneLayout, Layout } from "../../scene/layout.ts";

export interface RegisterCounts {
  readonly members: number;
  readonly clients: number;
  /** A live run has the tally of votes, and the lines on invariants and rules. */
  readonly isLive?: boolean;
  /** The length of the longest log. Short logs get larger cells. */
  readonly entries?: number;
  /** The room that the longest value needs. Cells widen for it while the whole log still fits. */
  readonly valueWidth?: number;
  /** The room that the longest of the members' labels needs. */
  readonly labelWidth?: number;
  /** The run starts from given logs. Their cells shrink until all are seen, and the tally has more reasons to give. */
  readonly isExercise?: boolean;
}

export interface RegisterLayout extends Layout {
  /** The line above the rows, or on a phone under them. It names the leader's indexes. */
  readonly rowsHead: Box;
  readonly votes: Box;
  /** The line that names a live run's rules. It is under the ring, and a phone shares it with the invariants. */
  readonly rules: Box;
  /** The members' notes stay to the left of this. */
  readonly ringEnd: number;
}

export const CARD_HEIGHT = 46;
export const CARD = { widthMax: 236, gap: 6 };
export const LINE = 24;
export const TOP = 4;
/** A cell has two lines: its term and its value. */
export const PITCH = { least: 34, snug: 46, most: 92 };
export const CELL = { pitch: 51, phonePitch: 48, exercisePitch: 34, widthMax: 92, gap: 4, margins: 10 };
/** From this width, the leader's indexes have their full names, and the tally has two columns. */
const WIDE_FROM = 560;
export const TAIL = { wide: 120, narrow: 80, phone: 34 };
export const VOTES = { wide: 92, narrow: 120, phone: 150, exercise: 190 };
export const ROW_NAME = 38;
export const STAIRS = { share: 0.2, radius: 17, inset: 14, gutter: 34, term: 34 };
const COLUMNS = { few: 9, many: 12, phone: 5 };
const SHORT_LOG = 6;

export const sizeAt = (width: number): "wide" | "narrow" => (width >= WIDE_FROM ? "wide" : "narrow");

export const laneHeightAt = (pitch: number): number => pitch - clamp(pitch - PITCH.snug, 2, 8);

interface RowMeasures {
  readonly width: number;
  readonly y: number;
  readonly pitch: number;
  readonly logX: number;
  /** The width of the leader's indexes. */
  readonly tail: number;
  readonly columns: number;
}

/** @param space the width that the cells share */
export function columnsIn(space: number, cellPitch: number, counts: RegisterCounts): number {
  const { entries = Infinity, valueWidth = 0, isExercise } = counts;
  const usual = clamp(
    Math.floor(space / cellPitch),
    1,
    Math.max(entries <= SHORT_LOG ? COLUMNS.few : COLUMNS.many, Math.ceil(space / CELL.widthMax)),
  );
  const wide = Math.floor(space / (valueWidth + CELL.margins));
  // A spare column holds a count of copies. A phone has so few columns that it would rather scroll than cut a value.
  const fitting = clamp(Math.max(wide, usual <= COLUMNS.phone ? 2 : entries + 1), 1, usual);
  return Math.max(fitting, isExercise ? Math.min(entries + 1, Math.floor(space / CELL.exercisePitch)) : 0);
}

/** @param starts each member's disc, and the left edge of its row */
export function rowsOf(
  { width, y: top, pitch, logX, tail, columns }: RowMeasures,
  starts: readonly { readonly disc: Point; readonly x: number }[],
): Pick<Layout, "lanes" | "laneHeight" | "log"> {
  const height = laneHeightAt(pitch);
  const space = width - tail - logX;
  const cell = { width: space / columns - CELL.gap, height: Math.min(height, clamp(height - 4, 32, 56)) };
  const lanes = starts.map(({ disc, x }, i): LaneLayout => {
    const y = top + i * pitch;
    return {
      box: { x, y, width: width - x, height },
      disc,
      slot: { x: disc.x + STAIRS.radius + 5, y, width: 0, height },
      cells: Array.from({ length: columns }, (_, column) => ({
        ...cell,
        x: logX + (column * space) / columns,
        y: y + (height - cell.height) / 2,
      })),
      tail: { x: width - tail, y, width: tail, height },
    };
  });
  return { lanes, laneHeight: height, log: { x: logX, columns, pitch: space / columns, cell, hasTwoLines: true } };
}

/** The register has no store, and only the heading under its rows. */
export function headsAt(
  width: number,
  y: number,
): Pick<Layout, "width" | "isSide" | "heads" | "keys" | "keyGap" | "footer" | "keyFooter" | "gutter"> {
  const none = { x: 0, y: 0, width: 0, height: 0 };
  const heads = { clients: none, store: none, raft: { x: 0, y: y + 2, width, height: 20 } };
  return { width, isSide: true, heads, keys: [none], keyGap: 0, footer: 0, keyFooter: 0, gutter: STAIRS.gutter };
}

export function cardsIn(room: number, { clients }: Pick<RegisterCounts, "clients">): Box[] {
  const count = Math.max(1, clients);
  const pitch = Math.min(CARD.widthMax, (room + CARD.gap) / count);
  const x = (room + CARD.gap - count * pitch) / 2;
  return Array.from({ length: count }, (_, i) => ({
    x: x + i * pitch,
    y: TOP,
    width: pitch - CARD.gap,
    height: CARD_HEIGHT,
  }));
}
