/**
 * The one layout of the whole stack, in pixels at a root font of 16 px. It depends on the room and the counts, and never
 * on the moment, so nothing moves when a fault happens.
 */
import { type Box, clamp, mix, type Point } from "./geometry.ts";

export interface Room {
  readonly width: number;
  readonly height: number;
}

export interface Counts {
  readonly members: number;
  readonly clients: number;
  /** The most keys that the store may have. */
  readonly keys: number;
  /** The height of the button under each client's card. */
  readonly footer?: number;
  /** The entries name keys, which are longer than a client's letter. */
  readonly hasLongNames?: boolean;
  /** Terminals take the cards' places, and a list takes those of the keys. `tall`: they get all that the lanes can spare. */
  readonly terminals?: "usual" | "tall";
}

/** Where a member's term stands: on its disc's edge, in a coin beside it, or in a badge with a row for a note. */
export type SlotKind = "edge" | "coin" | "small" | "large";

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
  /** The first is the holder's bay. Beside terminals, the only one is the list's. */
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
}

export interface LogLayout {
  readonly x: number;
  readonly columns: number;
  readonly pitch: number;
  readonly cell: Room;
  readonly hasTwoLines: boolean;
}

export const SIDE_FROM = 896;
export const PHONE_BELOW = 520;

const HEAD = 34;
const CARD_HEIGHT = { least: 72, most: 112 };
const GUTTER = { least: 40, most: 68 };
/** A lane and the gap under it. Lanes get lower than `usual` only once the cards and gutters are at their least. */
const PITCH = { usual: 54, most: 108 };
/** Nine lanes do not fit a slide, and a disc needs 24 px to be clicked. So the gaps between the lanes give way. */
const CROWDED = { members: 9, pitch: 25, gapShare: 0.04 };

/** A terminal is this much higher than a card. */
const TERMINAL_EXTRA = 110;
const TWO_TERMINALS_FROM = 520;
export const TERMINAL_GAP = 16;

const times = <Item>(count: number, make: (i: number) => Item): Item[] =>
  Array.from({ length: count }, (_, i) => make(i));

/** The result is higher than the room if even the least sizes do not fit. */
export function layoutOf(room: Room, counts: Counts): Layout {
  const { width } = room;
  const { members, footer = 0 } = counts;
  const isSide = width >= SIDE_FROM;
  const isPhone = width < PHONE_BELOW;
  const across = acrossOf(width, counts);
  const { topHeight, storeHeight, gutter, pitch, laneHeight, under } = downOf(room, counts);
  const laneTop = HEAD + topHeight + gutter;
  const laneEnd = laneTop + pitch * (members - 1) + laneHeight;
  const keyY = isSide ? HEAD : laneEnd + under + gutter;

  const phoneRadius = members > 3 ? 17 : 28;
  const radius = Math.min(
    isPhone ? phoneRadius : Math.min(42, width / 18),
    laneHeight / 2 - (laneHeight >= 64 ? 4 : 0),
  );
  const slotKind = slotKindOf(width, members, laneHeight);
  const slotWidth = { edge: 0, coin: 30, small: Math.max(84, 19 * members + 6), large: 104 }[slotKind];
  const firstX = isSide ? across.cardWidth / 2 : radius + 4;
  const stairsWidth = isSide ? across.lockWidth - across.cardWidth : width * (isPhone ? 0.33 : 0.42);
  const stepMax = isSide ? Infinity : isPhone ? 2 * radius - 6 : radius + slotWidth + 6;
  const step = members > 1 ? Math.min(stepMax, stairsWidth / (members - 1)) : 0;

  const tail = isPhone ? 22 : width >= 1100 ? 94 : isSide ? 80 : 62;
  const logX = Math.max(across.storeX, firstX + step * (members - 1) + radius + slotWidth + 12);
  const log = logOf(logX, width - tail - logX, laneHeight, width, counts);
  const lanes = times(members, (i): LaneLayout => {
    const y = laneTop + i * pitch;
    const disc = { x: firstX + i * step, y: y + laneHeight / 2 };
    const x = Math.max(0, disc.x - laneHeight / 2);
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

function acrossOf(width: number, { clients, keys, terminals }: Counts) {
  const isSide = width >= SIDE_FROM;
  const isMany = clients > 3;
  const lockWidth = isSide ? width * (isMany ? 0.54 : 0.456) : width;
  const storeX = isSide ? lockWidth + width * (isMany ? 0.035 : 0.051) : 0;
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

function downOf({ width, height }: Room, { members, footer = 0, terminals }: Counts) {
  const isSide = width >= SIDE_FROM;
  const rows = isSide ? 1 : 2;
  const under = isSide ? 22 : 14;
  const offered = height - HEAD - under - (terminals ? TERMINAL_EXTRA : footer);
  const least = rows * (CARD_HEIGHT.least + GUTTER.least) + members * PITCH.usual;
  const most = rows * (CARD_HEIGHT.most + GUTTER.most) + members * PITCH.most;
  // The buttons for stepping take their room from the lanes, so that an embed keeps its height.
  const stackedMin = footer > 0 ? 48 : members > 3 ? 54 : 60;
  const pitchMin = isSide || members > 5 ? 28 : stackedMin;
  // Terminals and the list can use any height, so they take what the lanes do not need.
  const kept =
    terminals === "tall" ? least + members * Math.max(0, pitchMin + 3 - PITCH.usual) : (least + 3 * most) / 4;
  const surplus = terminals ? Math.max(0, offered - kept) : 0;
  const free = offered - surplus;
  const ease = clamp((free - least) / (most - least), 0, 1);
  const cardHeight = mix(CARD_HEIGHT.least, CARD_HEIGHT.most, ease);
  const gutter = mix(GUTTER.least, GUTTER.most, ease);
  const rest = free - rows * (cardHeight + gutter);
  const isCrowded = isSide && members >= CROWDED.members && rest / members < pitchMin;
  const usualGapShare = Math.max(pitchMin, rest / members) >= 50 ? 0.14 : 0.1;
  const gapShare = isCrowded ? CROWDED.gapShare : usualGapShare;
  const pitch = clamp(rest / (members - gapShare), isCrowded ? CROWDED.pitch : pitchMin, PITCH.most);
  const ofList = isSide || terminals === "tall" ? 0 : surplus / 2;
  const topHeight = cardHeight + (terminals ? TERMINAL_EXTRA + surplus - ofList : footer);
  const storeHeight = terminals && isSide ? topHeight : cardHeight + ofList;
  return { topHeight, storeHeight, gutter, pitch, laneHeight: pitch * (1 - gapShare), under };
}

function slotKindOf(width: number, members: number, laneHeight: number): SlotKind {
  if (width < PHONE_BELOW && members <= 3) return "edge";
  if (laneHeight < 44 || members > (width >= SIDE_FROM ? 5 : 3)) return "coin";
  return laneHeight >= 72 && width >= 760 ? "large" : "small";
}

/** The log takes the space that is left, in whole columns. */
function logOf(x: number, space: number, laneHeight: number, width: number, { hasLongNames }: Counts): LogLayout {
  const isPhone = width < PHONE_BELOW;
  const hasTwoLines = laneHeight >= 46;
  const height = hasTwoLines ? Math.min(68, laneHeight * 0.55 + 17) : Math.min(34, laneHeight - 6);
  const gap = laneHeight >= 64 && !isPhone ? 8 : 4;
  const stacked = hasLongNames ? 92 : isPhone ? 50 : clamp(height * 1.25, 54, 86);
  const wish = hasTwoLines ? stacked : hasLongNames ? 136 : 100;
  const columns = clamp(Math.floor(space / (wish + gap)), 1, width >= 1500 ? 8 : 6);
  const pitch = space / columns;
  return { x, columns, pitch, cell: { width: pitch - gap, height }, hasTwoLines };
}
