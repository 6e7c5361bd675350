/**
 * The one layout of the whole stack, in pixels at a root font of 16 px. It depends on the room and the counts, and never
 * on the moment, so nothing moves when a fault happens.
 */
import { type Box, clamp, type Path, type Point, type Route } from "../marks/geometry.ts";
import { footersOf, footOf, HEAD, heightsIn, type Rows, snugHeights, totalOf } from "./heights.ts";

export interface Room {
  readonly width: number;
  readonly height: number;
}

export interface Counts extends Omit<Rows, "isSide"> {
  readonly clients: number;
  /** The most keys that the store may have. */
  readonly keys: number;
  /** The entries name keys, which are longer than a client's letter. */
  readonly hasLongNames?: boolean;
  /** One column of the logs is kept free for the first command. */
  readonly hasFreeColumn?: boolean;
}

/**
 * Where a member's term stands: on its disc's edge, in a coin beside it, in a badge with a row for a note, or before the
 * note in a row under the member's name.
 */
export type SlotKind = "edge" | "coin" | "small" | "large" | "named";

export interface LaneLayout {
  readonly box: Box;
  readonly disc: Point;
  /** For the term and the note. */
  readonly slot: Box;
  readonly cells: readonly Box[];
  /** For a count of copies or votes. */
  readonly tail: Box;
}

export interface Layout extends Room {
  /** The clients stand beside the store. Otherwise the order is clients, Raft, store. */
  readonly isSide: boolean;
  readonly isPhone: boolean;
  readonly heads: Readonly<Record<"clients" | "store" | "raft", Box>>;
  readonly cards: readonly Box[];
  readonly footer: number;
  readonly keyFooter: number;
  /** The places of the queue, oldest first. Beside terminals, the only one is the list's. */
  readonly keys: readonly Box[];
  readonly keyGap: number;
  /** The space between a row of cards and the lanes. */
  readonly gutter: number;
  readonly lanes: readonly LaneLayout[];
  readonly laneHeight: number;
  /** From one disc to the next. */
  readonly stair: Point;
  readonly radius: number;
  readonly slotKind: SlotKind;
  readonly log: LogLayout;
  /** Set if the members stand apart from their logs: on a ring or in a strip. Only such a layout loads these lines. */
  readonly lines?: OwnLines;
  /** Set if the resource that a lock protects is drawn as an object, and not as a chip in the heading. */
  readonly resource?: Box | null;
  /** The room above each site's first lane, for its name. */
  readonly siteHead?: number;
  /** Set if names stand between the discs and the logs: the corners of the way from a disc around its name. */
  readonly aroundName?: (lane: LaneLayout) => Path;
}

export type LayoutMaker = (room: Room, counts: Counts) => Layout;

export interface OwnLines {
  readonly linkOf: (from: number, to: number) => Route;
  readonly wireOf: (card: Box, lane: number, nudge: number) => Route;
}

export interface LogLayout {
  readonly x: number;
  readonly columns: number;
  readonly pitch: number;
  readonly cell: Room;
  readonly hasTwoLines: boolean;
}

/** From this width, the store stands beside the clients: in any room, and in one that is too low for three rows. */
const SIDE_FROM = { any: 896, low: 600 };
export const PHONE_BELOW = 520;

/** From this width, which a window of 768 px leaves, the logs have at least three columns. */
const THREE_COLUMNS_FROM = 720;
/** From this width, which a projector leaves, a free column comes on top of those. */
const FOUR_COLUMNS_FROM = 960;
/** Side by side, the parts of the width that the clients and the gap after them take. */
const SHARES = {
  usual: { clients: 0.456, gap: 0.051 },
  many: { clients: 0.54, gap: 0.035 },
  narrow: { clients: 0.49, gap: 0.025 },
};
const TWO_TERMINALS_FROM = 520;
/** A high lane reaches at most this far beyond its disc. */
export const LANE_RIM = 12;
export const TERMINAL_GAP = 16;

const times = <Item>(count: number, make: (i: number) => Item): Item[] =>
  Array.from({ length: count }, (_, i) => make(i));

/** The height that a picture of this width asks for. */
export function snugHeight(width: number, counts: Omit<Rows, "isSide">): number {
  const rows = { ...counts, isSide: isAlwaysSide(width) };
  return Math.ceil(totalOf(snugHeights(rows), rows));
}

export const isAlwaysSide = (width: number): boolean => width >= SIDE_FROM.any;

/** Stepping and further members do not count, because they must not turn the picture around. */
function isSideIn({ width, height }: Room, { members, terminals }: Counts): boolean {
  const stacked = { isSide: false, members: Math.min(3, members), ...(terminals && { terminals }) };
  return isAlwaysSide(width) || (width >= SIDE_FROM.low && height < totalOf(heightsIn(0, stacked), stacked));
}

/** The result is higher than the room if even the least sizes do not fit. */
export function layoutOf(room: Room, counts: Counts): Layout {
  const { width } = room;
  const { members, footer = 0 } = counts;
  const isSide = !counts.isStacked && isSideIn(room, counts);
  const isPhone = width < PHONE_BELOW;
  const across = acrossOf(width, isSide, counts);
  const { top, store, gutter, pitch, lane: laneHeight } = heightsIn(room.height, { ...counts, isSide, isPhone });
  const footers = footersOf({ ...counts, isSide });
  const topHeight = top + footers.top;
  const storeHeight = store + footers.store;
  const under = footOf(isSide);
  const laneTop = HEAD + topHeight + gutter;
  const laneEnd = laneTop + pitch * (members - 1) + laneHeight;
  const keyY = isSide ? HEAD : laneEnd + under + gutter;

  const phoneRadius = members > 3 ? 17 : 28;
  const radius = Math.min(
    isPhone ? phoneRadius : Math.min(42, width / (isAlwaysSide(width) ? 18 : 24)),
    laneHeight / 2 - (laneHeight >= 64 ? 4 : 0),
  );
  const slotKind = slotKindOf(width, isSide, members, laneHeight);
  const slotWidth = { edge: 0, coin: 30, small: Math.max(84, 19 * members + 6), large: 104 }[slotKind];
  const firstX = isSide ? across.cardWidth / 2 : radius + 4;
  const stairsWidth = isSide ? across.lockWidth - across.cardWidth : width * (isPhone ? 0.33 : 0.42);
  const stepMax = isSide ? Infinity : isPhone ? 2 * radius - 6 : radius + slotWidth + 6;
  const step = members > 1 ? Math.min(stepMax, stairsWidth / (members - 1)) : 0;

  const tail = isPhone ? 22 : width >= 1100 ? 94 : isAlwaysSide(width) ? 80 : 62;
  const logX = Math.max(across.storeX, firstX + step * (members - 1) + radius + slotWidth + 12);
  const log = logOf(logX, width - tail - logX, laneHeight, width, counts);
  const lanes = times(members, (i): LaneLayout => {
    const y = laneTop + i * pitch;
    const disc = { x: firstX + i * step, y: y + laneHeight / 2 };
    const x = Math.max(0, disc.x - Math.min(laneHeight / 2, radius + LANE_RIM));
    const cellY = disc.y - log.cell.height / 2;
    return {
      box: { x, y, width: width - x, height: laneHeight },
      disc,
      slot: { x: disc.x + radius + (slotWidth && 7), y, width: slotWidth, height: laneHeight },
      cells: times(log.columns, (column) => ({ x: logX + column * log.pitch, y: cellY, ...log.cell })),
      tail: { x: width - tail, y, width: tail, height: laneHeight },
    };
  });

  return {
    width,
    height: Math.ceil((isSide ? laneEnd + under : keyY + storeHeight) - 0.01),
    isSide,
    isPhone,
    heads: {
      clients: { x: 0, y: 3, width: across.lockWidth, height: 26 },
      store: { x: across.storeX, y: keyY - 31, width: width - across.storeX, height: 26 },
      raft: { x: 0, y: laneEnd + 2, width, height: 20 },
    },
    cards: across.cards.map((card) => ({ ...card, y: HEAD, height: topHeight })),
    footer,
    keyFooter: counts.keyFooter ?? 0,
    keys: across.keys.map((key) => ({ ...key, y: keyY, height: storeHeight })),
    keyGap: across.keyGap,
    gutter,
    lanes,
    laneHeight,
    stair: { x: step, y: pitch },
    radius,
    slotKind,
    log,
  };
}

function acrossOf(width: number, isSide: boolean, { clients, keys, terminals }: Counts) {
  const shares = isAlwaysSide(width) ? (clients > 3 ? SHARES.many : SHARES.usual) : SHARES.narrow;
  const lockWidth = isSide ? width * shares.clients : width;
  const storeX = isSide ? lockWidth + width * shares.gap : 0;
  const storeWidth = width - storeX;
  const places = clamp(Math.min(clients, Math.floor(lockWidth / 124)), 3, 5);
  const cardGap = lockWidth / places >= 190 ? 16 : 9;
  const cardWidth = (lockWidth + cardGap) / places - cardGap;
  const slots = clamp(Math.min(keys, Math.floor(storeWidth / 100)), 3, 5);
  const keyGap = storeWidth / slots >= 200 ? 29 : 18;
  const bayWidth = Math.max((storeWidth + keyGap) / slots - keyGap, slots > 3 ? 150 : 0);
  const keyPitch = (storeWidth - bayWidth) / (slots - 1);
  const queue = times(slots - 1, (i) => ({ x: storeX + bayWidth + keyGap + i * keyPitch, width: keyPitch - keyGap }));
  const screens = lockWidth >= TWO_TERMINALS_FROM ? 2 : 1;
  const row = (count: number, gap: number) =>
    times(count, (i) => ({ x: (i * (lockWidth + gap)) / count, width: (lockWidth + gap) / count - gap }));
  return {
    lockWidth,
    storeX,
    cardWidth,
    cards: terminals ? row(screens, TERMINAL_GAP) : row(places, cardGap),
    keys: terminals ? [{ x: storeX, width: storeWidth }] : [{ x: storeX, width: bayWidth }, ...queue],
    keyGap,
  };
}

function slotKindOf(width: number, isSide: boolean, members: number, laneHeight: number): Exclude<SlotKind, "named"> {
  if (width < PHONE_BELOW && members <= 3) return "edge";
  if (laneHeight < 44 || members > (isAlwaysSide(width) ? 5 : 3) || (isSide && width < THREE_COLUMNS_FROM))
    return "coin";
  return laneHeight >= 72 && isAlwaysSide(width) ? "large" : "small";
}

/** The log takes the space that is left, in whole columns. */
export function logOf(
  x: number,
  space: number,
  laneHeight: number,
  width: number,
  { hasLongNames, hasFreeColumn }: Counts,
): LogLayout {
  const isPhone = width < PHONE_BELOW;
  const hasTwoLines = laneHeight >= 46;
  const height = hasTwoLines
    ? Math.min(Math.max(68, laneHeight * 0.62), laneHeight * 0.55 + 17)
    : Math.min(34, laneHeight - 6);
  const gap = laneHeight >= 64 && !isPhone ? 8 : 4;
  const stacked = hasLongNames ? 92 : isPhone ? 50 : clamp(height * 1.25, 54, isAlwaysSide(width) ? 86 : 66);
  const wish = hasTwoLines ? stacked : hasLongNames ? 136 : 100;
  const least = hasFreeColumn && width >= FOUR_COLUMNS_FROM ? 4 : width >= THREE_COLUMNS_FROM ? 3 : 1;
  const columns = clamp(Math.floor(space / (wish + gap)), least, width >= 1500 ? 8 : 6);
  const pitch = space / columns;
  return { x, columns, pitch, cell: { width: pitch - gap, height }, hasTwoLines };
}
