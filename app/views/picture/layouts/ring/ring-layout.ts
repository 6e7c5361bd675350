/** Raft's picture with the members on a ring. The logs' rows stand beside the ring, or in an upright window under it. */
import { clamp } from "../../marks/geometry.ts";
import type { Room } from "../../scene/layout.ts";
import {
  CARD_HEIGHT,
  cardsIn,
  CELL,
  columnsIn,
  headsAt,
  LINE,
  PITCH,
  type RegisterCounts,
  type RegisterLayout,
  ROW_NAME,
  rowsOf,
  sizeAt,
  TAIL,
  TOP,
  VOTES,
} from "./measures.ts";
import { ringIn } from "./ring.ts";

const RING = { share: 0.335, widthMin: 250, gap: 16, heightMin: 250, heightOfThree: 230, heightEach: 33 };
const RING_TOP = TOP + CARD_HEIGHT;
/** The line that names the leader's indexes. */
const ROWS_HEAD = LINE + 2;

/** How the room is divided. The ring is at the upper left, and the tally of votes at the upper right. */
interface Areas {
  /** It includes the line of rules. */
  readonly ring: { readonly width: number; readonly bottom: number };
  readonly votesHeight: number;
  readonly rows: { readonly x: number; readonly top: number; readonly bottom: number };
  /** Where the last heading starts. */
  readonly bottom: number;
}

export function ringLayout(room: Room, counts: RegisterCounts): RegisterLayout {
  const ringHeight = Math.max(leastRingHeight(room, counts), room.width / 2);
  // Under the ring, the rows show more entries.
  const isUpright = room.height >= RING_TOP + ringHeight + counts.members * PITCH.snug + 3 * LINE;
  return layoutIn(room.width, counts, isUpright ? rowsUnderRing(room, ringHeight) : rowsBesideRing(room, counts));
}

/** A replay's ring of three asks for the usual height, but makes do with less in a low frame. */
function leastRingHeight({ height }: Room, { members, isLive }: RegisterCounts): number {
  const isSqueezed = !isLive && members <= 3 && height > 0;
  return isSqueezed ? RING.heightOfThree : Math.max(RING.heightMin, members * RING.heightEach);
}

function rowsUnderRing({ width, height }: Room, ringHeight: number): Areas {
  const ring = { width: width / 2, bottom: RING_TOP + ringHeight };
  const bottom = height - LINE;
  // The rows' indexes cannot share a line with the heading.
  const rows = { x: 0, top: ring.bottom + ROWS_HEAD, bottom: bottom - LINE };
  return { ring, votesHeight: ring.bottom - TOP, rows, bottom };
}

function rowsBesideRing(room: Room, counts: RegisterCounts): Areas {
  const width = Math.max(RING.widthMin, RING.share * room.width);
  const x = width + RING.gap;
  const votesHeight = votesHeightIn({ ...room, width: room.width - x }, counts);
  const top = TOP + votesHeight + ROWS_HEAD;
  const leastBottom = Math.max(top + counts.members * PITCH.least, RING_TOP + leastRingHeight(room, counts));
  const bottom = Math.max(room.height - LINE, leastBottom);
  return { ring: { width, bottom }, votesHeight, rows: { x, top, bottom }, bottom };
}

/** An exercise's tally has more reasons to give, so it takes the height that the rows can spare. */
function votesHeightIn({ width, height }: Room, { members, isLive, isExercise }: RegisterCounts): number {
  if (!isLive) return 0;
  const usual = VOTES[sizeAt(width)];
  if (!isExercise) return usual;
  const spare = height - TOP - ROWS_HEAD - members * PITCH.least - LINE;
  return clamp(spare, usual, VOTES.exercise);
}

function layoutIn(width: number, counts: RegisterCounts, { ring, votesHeight, rows, bottom }: Areas): RegisterLayout {
  const { members, isLive, labelWidth = 0 } = counts;
  const rulesHeight = isLive ? LINE : 0;
  const rules = { x: 0, y: ring.bottom - rulesHeight, width: ring.width, height: rulesHeight };
  const { discs, radius, ...lines } = ringIn(
    { x: 0, y: RING_TOP, width: ring.width, height: rules.y - RING_TOP },
    members,
  );
  const besideRing = ring.width + RING.gap;

  const { x } = rows;
  const pitch = Math.min(PITCH.most, (rows.bottom - rows.top) / members);
  const y = (rows.top + rows.bottom - members * pitch) / 2;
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
    cards: cardsIn(ring.width, counts),
    stair: { x: 0, y: pitch },
    radius,
    slotKind: "edge",
    lines,
    rowsHead: { x, y: y - LINE - 1, width: width - x, height: LINE },
    votes: { x: besideRing, y: TOP, width: width - besideRing, height: votesHeight },
    rules,
    ringEnd: besideRing - 2,
  };
}
