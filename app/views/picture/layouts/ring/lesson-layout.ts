/** The layouts of a lesson on Raft: the ring alone, beside its logs, or in a narrow room above them. */
import { type Box, clamp } from "../../marks/geometry.ts";
import { PHONE_BELOW, type Room } from "../../scene/layout.ts";
import { registerLayout } from "./layout.ts";
import {
  CARD_HEIGHT,
  cardsIn,
  CELL,
  headsAt,
  LINE,
  PITCH,
  type RegisterLayout,
  ROW_NAME,
  rowsOf,
  sizeAt,
  TAIL,
  TOP,
} from "./measures.ts";
import { ringIn, type RingShape } from "./ring.ts";

export interface LessonCounts {
  readonly members: number;
  readonly clients: number;
  readonly entries: number;
  /** The room that the longest value needs. Zero if nothing is written. */
  readonly valueWidth: number;
  readonly labelWidth: number;
  /** The number of indexes that the leader's columns have. */
  readonly indexes: number;
  readonly hasLogs: boolean;
  readonly hasTally: boolean;
  /** The cells are the paper's, which may be small. */
  readonly isPaper: boolean;
  readonly hasVoters: boolean;
}

export interface LessonLayout extends RegisterLayout {
  /** The width of the column of applied values, at the rows' end. Zero if there is none. */
  readonly appliedWidth: number;
  /** The line for the key to the logs' marks, and the one for the set of voters. */
  readonly legend: Box;
  readonly voters: Box;
}

const GAP = 16;
const FOOT_LINE = 19;
/** A tally needs this height for its heading and its slots. With more, it has reasons too. */
export const TALLY_HEIGHT = 54;
const TALLY = { widthLeast: 270, widthMost: 400, share: 0.28, withReason: 76, besideFrom: 600, underFrom: 150 };
const ALONE: RingShape = { radiusLeast: 20, radiusMost: 54, widening: 1.7 };
const WITH_LOGS: RingShape = { radiusLeast: 20, radiusMost: 46, widening: 1.3 };
const ABOVE_LOGS: RingShape = { ...WITH_LOGS, widening: 2.6 };
const RING = { share: 0.37, widthLeast: 236, aspect: 1.5, spareMost: 70, usual: 90, wires: 30 };
const PAPER = { pitch: 26, cellPitch: 19 };
const CELL_PITCH_LEAST = 38;
const COLUMNS_LEAST = 4;
/** The end of a row, if it holds only the leader's count of copies. */
const COUNT_WIDTH = { wide: 92, narrow: 66 };
const APPLIED = { least: 50, margins: 14 };
/** At this scale, the smallest text still has 11.7 px. */
const SCALE_LEAST = 0.9;
/** With more members, the staircase is no lower than the ring above its logs. */
const STAIRS_UP_TO = 5;

const NONE: Box = { x: 0, y: 0, width: 0, height: 0 };

const ringLeastOf = (members: number): number => (members <= 3 ? 164 : members <= 5 ? 190 : 33 * members);

const cardsHeightOf = ({ clients }: LessonCounts): number => TOP + (clients > 0 ? CARD_HEIGHT : 0);

/** Without values, a paper's cell has one line. */
const pitchLeastOf = ({ isPaper, valueWidth }: LessonCounts): number =>
  isPaper && valueWidth === 0 ? PAPER.pitch : PITCH.least;

/**
 * The result is higher than the room if even the least sizes do not fit.
 * @param lowest the least height that the room has had, which chooses among the layouts
 */
export function lessonLayout(room: Room, counts: LessonCounts, lowest = room.height): LessonLayout {
  if (!counts.hasLogs) return ringAlone(room, counts);
  if (room.width >= PHONE_BELOW) return besideLogs(room, counts);
  const upright = aboveLogs(room, counts);
  if (SCALE_LEAST * aboveLogs({ ...room, height: 0 }, counts).height <= lowest || counts.members > STAIRS_UP_TO)
    return upright;
  const stairs = registerLayout(room, { ...counts, isExercise: counts.isPaper });
  return { ...stairs, appliedWidth: 0, legend: stairs.heads.raft, voters: NONE };
}

/** The height that a picture of this width asks for. */
export function lessonHeight(width: number, counts: LessonCounts): number {
  const { height } = lessonLayout({ width, height: 0 }, counts, Infinity);
  if (width >= PHONE_BELOW) return height + RING.usual;
  return counts.hasLogs ? height : height + RING.usual + TALLY_HEIGHT;
}

/** The tally stands beside the ring if that can stay near the middle, or if the room is too low for it underneath. */
function ringAlone({ width, height: given }: Room, counts: LessonCounts): LessonLayout {
  const { members } = counts;
  const height = Math.floor(Math.max(given, TOP + ringLeastOf(members)));
  const spare = height - TOP - ringLeastOf(members);
  const isLow = spare < TALLY.underFrom && width >= TALLY.besideFrom;
  const isBeside = isLow || width >= 2 * TALLY.widthLeast + height;
  const tallyWidth = isBeside
    ? clamp(TALLY.share * width, TALLY.widthLeast, TALLY.widthMost)
    : Math.min(width, TALLY.widthMost);
  // Without room for the tally, the members' notes have the votes.
  const least = [TALLY.withReason, TALLY_HEIGHT].find((one) => 2 * one - TALLY_HEIGHT <= spare) ?? 0;
  const under = isBeside ? 0 : Math.max(least, height - TOP - width);
  const free = isBeside ? width - tallyWidth - GAP : width;
  const ring = { y: TOP, width: Math.min(free, RING.aspect * height), height: height - TOP - under };
  const x = Math.min((width - ring.width) / 2, free - ring.width);
  const { discs, radius, ...lines } = ringIn({ ...ring, x }, members, ALONE);
  const y = Math.max(TOP, height / 2 - 2 * TALLY_HEIGHT);
  return {
    ...rowsOf(
      { width, y: 0, pitch: PITCH.least, logX: 0, tail: 0, columns: 1 },
      discs.map((disc) => ({ disc, x: 0 })),
    ),
    ...headsAt(width, height),
    height,
    isPhone: false,
    cards: [NONE],
    stair: { x: 0, y: 0 },
    radius,
    slotKind: "edge",
    lines,
    rowsHead: NONE,
    rules: NONE,
    votes: isBeside
      ? { x: width - tallyWidth, y, width: tallyWidth, height: height - y }
      : { x: (width - tallyWidth) / 2, y: height - under, width: tallyWidth, height: under },
    ringEnd: free,
    appliedWidth: 0,
    legend: NONE,
    voters: NONE,
  };
}

function cardsAbove({ width }: Box, counts: LessonCounts): Box[] {
  return counts.clients === 0 ? [NONE] : cardsIn(width, counts);
}

function besideLogs({ width, height: given }: Room, counts: LessonCounts): LessonLayout {
  const { members, hasVoters, isPaper } = counts;
  const top = cardsHeightOf(counts);
  const ringWidth = Math.max(RING.widthLeast, (isPaper ? 0.9 : 1) * RING.share * width);
  const x = ringWidth + GAP;
  const rowsLeast = TOP + LINE + members * pitchLeastOf(counts) + 2 * FOOT_LINE;
  const underRing = hasVoters ? FOOT_LINE : 0;
  const height = Math.floor(Math.max(given, rowsLeast, top + ringLeastOf(members) + underRing));
  const tallyHeights = counts.hasTally ? [TALLY.withReason, TALLY_HEIGHT] : [];
  const tallyHeight = tallyHeights.find((one) => one + members * 4 <= height - rowsLeast) ?? 0;
  const rowsTop = TOP + tallyHeight + LINE;
  const pitch = Math.min(PITCH.most, (height - 2 * FOOT_LINE - rowsTop) / members);
  const forWires = counts.clients > 0 ? clamp((height - top - underRing - ringLeastOf(members)) / 4, 0, RING.wires) : 0;
  const y = (rowsTop + height - 2 * FOOT_LINE - members * pitch) / 2;
  const ring = { x: 0, y: top + forWires, width: ringWidth, height: height - top - forWires - underRing };
  const tail = (counts.indexes > 1 ? TAIL : COUNT_WIDTH)[sizeAt(width - x)];
  return {
    ...withLogs({ width, height }, counts, ringIn(ring, members, WITH_LOGS), { x, y, pitch, tail }),
    cards: cardsAbove(ring, counts),
    votes: { x, y: TOP, width: width - x, height: tallyHeight },
    ringEnd: x - 2,
    voters: { x: 0, y: height - FOOT_LINE, width: ringWidth, height: underRing },
  };
}

/** There is no room for the tally, so the members' notes have the votes. */
function aboveLogs({ width, height: given }: Room, counts: LessonCounts): LessonLayout {
  const { members, hasVoters } = counts;
  const top = cardsHeightOf(counts);
  const underRing = hasVoters ? FOOT_LINE : 0;
  const least = top + ringLeastOf(members) + underRing + LINE + members * pitchLeastOf(counts) + 2 * FOOT_LINE;
  const spare = Math.max(0, given - least);
  const ring = { x: 0, y: top, width, height: ringLeastOf(members) + Math.min(RING.spareMost, spare / 2) };
  const pitch = Math.min(PITCH.snug + 8, pitchLeastOf(counts) + spare / 2 / members);
  const y = top + ring.height + underRing + LINE;
  const height = Math.floor(y + members * pitch + 2 * FOOT_LINE);
  const tail = (counts.indexes > 1 ? TAIL : COUNT_WIDTH).narrow;
  return {
    ...withLogs({ width, height }, counts, ringIn(ring, members, ABOVE_LOGS), { x: 0, y, pitch, tail }),
    cards: cardsAbove(ring, counts),
    votes: NONE,
    ringEnd: width,
    voters: { x: 0, y: top + ring.height, width, height: underRing },
  };
}

interface Rows {
  readonly x: number;
  readonly y: number;
  readonly pitch: number;
  readonly tail: number;
}

function withLogs(
  { width, height }: Room,
  counts: LessonCounts,
  { discs, radius, ...lines }: ReturnType<typeof ringIn>,
  { x, y, pitch, tail: wanted }: Rows,
): Omit<LessonLayout, "cards" | "votes" | "ringEnd" | "voters"> {
  const { members, entries, valueWidth, labelWidth, indexes, isPaper } = counts;
  const appliedWidth = valueWidth === 0 || isPaper ? 0 : Math.max(APPLIED.least, valueWidth + APPLIED.margins);
  const logX = x + ROW_NAME + labelWidth;
  const end = width - appliedWidth;
  // nextIndex may point past the end of the longest log.
  const needed = entries + (indexes > 1 ? 1 : 0);
  const cellPitch = Math.max(isPaper ? PAPER.cellPitch : CELL_PITCH_LEAST, valueWidth + CELL.margins);
  // The entries have the first claim on the room, before the numbers at the rows' end.
  const fitsWithTail = needed * Math.max(cellPitch, isPaper ? 0 : CELL.phonePitch) <= end - wanted - logX;
  const tail = fitsWithTail || needed * cellPitch > end - logX ? wanted : 0;
  const space = end - tail - logX;
  const most = Math.max(1, Math.floor(space / cellPitch));
  const columns = Math.min(most, Math.max(needed, Math.min(COLUMNS_LEAST, space / CELL.pitch), space / CELL.widthMax));
  const rows = rowsOf(
    { width: end, y, pitch, logX, tail, columns: Math.floor(columns) || 1 },
    discs.map((disc) => ({ disc, x })),
  );
  const bottom = y + members * pitch;
  return {
    ...rows,
    ...headsAt(width, bottom),
    lanes: rows.lanes.map((lane) => ({ ...lane, box: { ...lane.box, width: width - x } })),
    height,
    isPhone: false,
    stair: { x: 0, y: pitch },
    radius,
    slotKind: "edge",
    lines,
    rowsHead: { x, y: y - LINE, width: width - x, height: LINE },
    rules: NONE,
    appliedWidth,
    legend: { x, y: bottom + FOOT_LINE, width: width - x, height: FOOT_LINE },
  };
}
