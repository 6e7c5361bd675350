/** The layout of Raft's own picture: the members on a ring, and a row for each log. A phone has the staircase. */
import { type Box, clamp, type Point } from "../../marks/geometry.ts";
import { type LaneLayout, type Layout, PHONE_BELOW, type Room } from "../../scene/layout.ts";
import { ringIn } from "./ring.ts";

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
const CARD = { widthMax: 236, gap: 6 };
export const LINE = 24;
export const TOP = 4;
/** A cell has two lines: its term and its value. */
export const PITCH = { least: 34, snug: 46, most: 92 };
export const CELL = { pitch: 51, phonePitch: 48, exercisePitch: 34, widthMax: 92, gap: 4, margins: 10 };
/** From this width, the leader's indexes have their full names, and the tally has two columns. */
const WIDE_FROM = 560;
export const TAIL = { wide: 120, narrow: 80, phone: 34 };
const VOTES = { wide: 92, narrow: 120, phone: 150, exercise: 190 };
export const ROW_NAME = 38;
const RING = { share: 0.335, widthMin: 250, gap: 16, heightMin: 250, heightOfThree: 230, heightEach: 33 };
const STAIRS = { share: 0.2, radius: 17, inset: 14, gutter: 34, term: 34 };
const COLUMNS = { few: 9, many: 12, phone: 5 };
const SHORT_LOG = 6;

export const sizeAt = (width: number): "wide" | "narrow" => (width >= WIDE_FROM ? "wide" : "narrow");

/** The result is higher than the room if even the least sizes do not fit. */
export function registerLayout(room: Room, counts: RegisterCounts): RegisterLayout {
  return (room.width < PHONE_BELOW ? stairsLayout : ringLayout)(room, {
    ...counts,
    members: Math.max(1, counts.members),
  });
}

/** The height that a picture of this width asks for. */
export function registerHeight(width: number, counts: RegisterCounts): number {
  const { height } = registerLayout({ width, height: 0 }, counts);
  const forReasons = counts.isExercise && width >= PHONE_BELOW ? VOTES.exercise - VOTES.narrow : 0;
  return height + forReasons + (width < PHONE_BELOW ? counts.members : 3) * (PITCH.snug - PITCH.least);
}

function ringLayout({ width, height: given }: Room, counts: RegisterCounts): RegisterLayout {
  const { members, isLive, isExercise, labelWidth = 0 } = counts;
  const ringTop = TOP + CARD_HEIGHT;
  // A replay's ring of three asks for the usual height, but makes do with less in a low frame.
  const isSqueezed = !isLive && members <= 3 && given > 0;
  const ringLeast = isSqueezed ? RING.heightOfThree : Math.max(RING.heightMin, members * RING.heightEach);
  // An upright window has room for the rows under the ring, where they show more entries.
  const isUpright = given >= ringTop + Math.max(ringLeast, width / 2) + members * PITCH.snug + 3 * LINE;
  const ringWidth = isUpright ? width / 2 : Math.max(RING.widthMin, RING.share * width);
  const beside = ringWidth + RING.gap;
  const spare = isExercise ? given - TOP - 2 * LINE - 2 - members * PITCH.least : 0;
  const aboveRows = isLive ? clamp(spare, VOTES[sizeAt(width - beside)], VOTES.exercise) : 0;
  const votesHeight = isUpright ? ringTop + Math.max(ringLeast, ringWidth) - TOP : aboveRows;
  const rowsTop = TOP + votesHeight + LINE + 2;
  const bottom = Math.max(given - LINE, rowsTop + members * PITCH.least, ringTop + ringLeast);
  // Under the ring, the rows' indexes cannot share a line with the heading.
  const rowsEnd = bottom - (isUpright ? LINE : 0);
  const pitch = Math.min(PITCH.most, (rowsEnd - rowsTop) / members);
  const x = isUpright ? 0 : beside;
  const y = (rowsTop + rowsEnd - members * pitch) / 2;
  const rulesHeight = isLive ? LINE : 0;
  const ringBottom = (isUpright ? TOP + votesHeight : bottom) - rulesHeight;
  const { discs, radius, ...ring } = ringIn(
    { x: 0, y: ringTop, width: ringWidth, height: ringBottom - ringTop },
    members,
  );
  const logX = x + ROW_NAME + labelWidth;
  const tail = TAIL[sizeAt(width - x)];
  const columns = columnsIn(width - tail - logX, CELL.pitch, counts);
  return {
    ...rowsOf(
      { width, y, pitch, logX, tail, columns },
      discs.map((disc) => ({ disc, x })),
    ),
    ...headsAt(width, bottom),
    height: Math.floor(bottom + LINE),
    isPhone: false,
    cards: cardsIn(ringWidth, counts),
    stair: { x: 0, y: pitch },
    radius,
    slotKind: "edge",
    lines: ring,
    rowsHead: { x, y: y - LINE - 1, width: width - x, height: LINE },
    votes: { x: beside, y: TOP, width: width - beside, height: votesHeight },
    rules: { x: 0, y: ringBottom, width: ringWidth, height: rulesHeight },
    ringEnd: beside - 2,
  };
}

function stairsLayout({ width, height }: Room, counts: RegisterCounts): RegisterLayout {
  const { members, isLive, isExercise, labelWidth = 0 } = counts;
  const votesHeight = isLive ? VOTES.phone : 0;
  // An exercise begins with the choice of a candidate, which must not be below the fold.
  const above = isLive && isExercise ? votesHeight + CARD.gap : 0;
  const { radius, inset, gutter, term } = STAIRS;
  const y = TOP + above + CARD_HEIGHT + gutter;
  const under = (isLive ? 4 : 3) * LINE + (above > 0 ? 0 : votesHeight);
  const pitch = clamp((height - y - under) / members, 2 * radius + 6, 64);
  const bottom = y + members * pitch;
  const step = Math.min(2 * radius - 6, (STAIRS.share * width) / Math.max(1, members - 1));
  const starts = Array.from({ length: members }, (_, i) => ({
    x: inset + i * step,
    disc: { x: inset + i * step + radius, y: y + i * pitch + laneHeightAt(pitch) / 2 },
  }));
  const logX = inset + (members - 1) * step + 2 * radius + term + labelWidth;
  const columns = columnsIn(width - TAIL.phone - logX, CELL.phonePitch, counts);
  return {
    ...rowsOf({ width, y, pitch, logX, tail: TAIL.phone, columns }, starts),
    ...headsAt(width, bottom + 2 * LINE - 8),
    height: Math.floor(bottom + under),
    isPhone: true,
    cards: cardsIn(width, counts).map((card) => ({ ...card, y: card.y + above })),
    stair: { x: step, y: pitch },
    radius,
    slotKind: "coin",
    rowsHead: { x: 0, y: bottom + LINE - 8, width, height: LINE },
    votes: { x: 0, y: above > 0 ? TOP : bottom + 4 * LINE, width, height: votesHeight },
    rules: { x: 0, y: bottom + 3 * LINE - 4, width, height: isLive ? LINE : 0 },
    ringEnd: 0,
  };
}

const laneHeightAt = (pitch: number): number => pitch - clamp(pitch - PITCH.snug, 2, 8);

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
function columnsIn(space: number, cellPitch: number, counts: RegisterCounts): number {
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
