/**
 * The folded layout: the resource, the clients, and a tray with the servers in one strip above their keys. Each client
 * has a column, so that what it believes stands above what is true. Like the usual layout, it never depends on the moment.
 */
import { type Box, clamp, mix } from "../../marks/geometry.ts";
import { type Counts, type LaneLayout, type Layout, PHONE_BELOW, type Room } from "../../scene/layout.ts";
import { stripLines } from "./routes.ts";

export interface FoldedLayout extends Layout {
  /** It holds the strip and the keys. */
  readonly tray: Box;
  readonly resource: Box | null;
}

export interface FoldedCounts extends Pick<Counts, "clients" | "members"> {
  readonly hasResource: boolean;
  /** A transaction stands beside the only key, and needs more height than a key does. */
  readonly hasTallKeys: boolean;
}

/** The heights of the rows, from the top. `above` lies over the cards, `below` under the strip, and `rim` under the keys. */
const LEAST = { resource: 32, above: 12, card: 68, gutter: 26, strip: 44, below: 4, key: 60, rim: 6 };
const AMPLE = { resource: 46, above: 22, card: 116, gutter: 50, strip: 66, below: 16, key: 104, rim: 12 };
/** Narrow cards and keys cannot use much height, so the ways between them get it. */
const NARROW = { ...AMPLE, above: 36, card: 116, strip: 58, key: 88, rim: 6 };
type Heights = typeof LEAST;

/** From this width, the resource stands between two clients. */
const BETWEEN_FROM = 640;
/** A room of this width, and of the ample height, is the largest that does not enlarge the whole picture. */
const USUAL_WIDTH = 1_300;
const ENLARGED_MAX = 1.5;
/** Beyond the ample heights, the picture grows by at most this much. */
const SPARE_MAX = 100;
/** The cards' edges and shadows need this much above them. */
const TOP = 2;

const totalOf = (heights: Heights): number => Object.values(heights).reduce((sum, height) => sum + height, TOP);

function heightsIn({ width, height }: Room, hasBand: boolean, hasTallKeys: boolean): Heights {
  const adapted = (heights: Heights, extra: number): Heights => ({
    ...heights,
    ...(!hasBand && { resource: 0, above: 0 }),
    ...(hasTallKeys && { key: heights.key + extra }),
  });
  const least = adapted(LEAST, 4);
  const ample = adapted(width < PHONE_BELOW ? NARROW : AMPLE, 16);
  const scale = clamp(Math.min(width / USUAL_WIDTH, height / totalOf(ample)), 1, ENLARGED_MAX);
  const free = (height - 1) / scale;
  const part = clamp((free - totalOf(least)) / (totalOf(ample) - totalOf(least)), 0, 1);
  const spare = clamp(free - totalOf(ample), 0, SPARE_MAX);
  const shares: Partial<Heights> = hasBand ? { above: 0.3, card: 0.3, gutter: 0.4 } : { card: 0.55, gutter: 0.45 };
  const names = Object.keys(least) as (keyof Heights)[];
  const grown = names.map((name) => [
    name,
    scale * (mix(least[name], ample[name], part) + spare * (shares[name] ?? 0)),
  ]);
  return Object.fromEntries(grown) as Heights;
}

/** The result is higher than the room if even the least sizes do not fit. */
export function foldedLayout(room: Room, { clients, members, hasResource, hasTallKeys }: FoldedCounts): FoldedLayout {
  const { width } = room;
  const isPhone = width < PHONE_BELOW;
  const isBetween = hasResource && clients <= 2 && width >= BETWEEN_FROM;
  const heights = heightsIn(room, hasResource && !isBetween, hasTallKeys);
  const rim = isPhone ? LEAST.rim : heights.rim;
  const places = Math.max(2, clients);
  const columns = (x: number, gap: number, y: number, height: number): Box[] => {
    const pitch = (width - 2 * x + gap) / places;
    return Array.from({ length: places }, (_, i) => ({ x: x + i * pitch, y, width: pitch - gap, height }));
  };

  const cardY = TOP + heights.resource + heights.above;
  const resourceWidth = isBetween ? 0.24 * width : isPhone ? width - 40 : Math.min(0.6 * width, 13 * heights.resource);
  // Where the cards can spare the room, a write's token fits between a card and the resource.
  const way = clamp(0.24 * width - 104, 0.08 * width, 0.115 * width);
  const cardGap = isBetween ? resourceWidth + 2 * way : isPhone ? 6 : 0.02 * width;
  const resource = {
    x: (width - resourceWidth) / 2,
    width: resourceWidth,
    ...(isBetween ? { y: cardY, height: heights.card } : { y: TOP, height: heights.resource }),
  };

  const strip = { x: 0, y: cardY + heights.card + heights.gutter, width, height: heights.strip };
  const keyY = strip.y + strip.height + heights.below;
  const tray = { ...strip, height: keyY + heights.key + rim - strip.y };
  // The keys are narrower than the cards, which leaves room for the arrows between them.
  const arrowRoom = places > 3 ? (isPhone ? 14 : 0.05 * width) : isPhone ? 20 : 0.1 * width;
  const keyGap = isBetween ? cardGap : arrowRoom;
  const layout = {
    width,
    height: Math.ceil(tray.y + tray.height),
    isSide: false,
    isPhone,
    cards: columns(0, cardGap, cardY, heights.card),
    keys: columns(rim, keyGap, keyY, heights.key),
    footer: 0,
    keyFooter: 0,
    keyGap,
    gutter: heights.gutter,
    tray,
    resource: hasResource ? resource : null,
    ...stripOf(strip, members, rim),
  };
  return { ...layout, lines: stripLines(layout) };
}

/** What a term's coin, and a term's badge with a note under it, need beside a disc. */
const SLOT = { coin: 34, small: 100 };
const PITCH_MAX = 190;
/** The entry gives way where the discs would stand closer than this. */
const PITCH_MIN = 62;

/** The discs are bunched in the middle, so that no server seems to own the key under it. */
function stripOf(strip: Box, members: number, rim: number) {
  const { width, height } = strip;
  const isPhone = width < PHONE_BELOW;
  const cell = { width: isPhone ? 96 : width >= 900 ? 156 : 116, height: Math.min(34, height - 16) };
  // A wide strip has its heading at one end, and as much room for the entry at the other.
  const besideEntry = isPhone ? width - cell.width - 2 * rim - 12 : width - 2 * (cell.width + 2 * rim + 24);
  const hasEntry = besideEntry / members >= PITCH_MIN;
  const pitch = Math.min(PITCH_MAX, (hasEntry ? besideEntry : width - 2 * rim - 8) / members);
  const roomy = clamp((height - 16) / 2, 13, 33);
  const besideDisc = pitch - 2 * roomy;
  // A phone has its entry too close to the last disc for a badge.
  const hasBadges = !isPhone && height >= 58 && besideDisc >= SLOT.small;
  const slotKind = hasBadges ? "small" : besideDisc >= SLOT.coin ? "coin" : "edge";
  const radius = Math.min(roomy, pitch / 2 - 3);
  const first = isPhone && hasEntry && members > 1 ? rim + radius + 12 : (width - pitch * (members - 1)) / 2;
  const y = strip.y + (height - (slotKind === "edge" ? 10 : 4)) / 2;
  const entry = { x: width - rim - cell.width - 2, y: y - cell.height / 2, ...cell };
  const lanes = Array.from({ length: members }, (_, i): LaneLayout => {
    const x = first + i * pitch;
    return {
      box: { ...strip, x: x - radius, width: pitch },
      disc: { x, y },
      slot: { ...strip, x: x + radius + (slotKind === "small" ? 7 : 4), width: slotKind === "small" ? 84 : 30 },
      cells: [entry],
      tail: { ...entry, y: strip.y + 8 },
    };
  });
  const heading = { x: rim + 6, y: y - 13, width: Math.max(0, first - radius - rim - 30), height: 26 };
  const nowhere = { ...strip, height: 0 };
  return {
    heads: { clients: nowhere, store: heading, raft: nowhere },
    lanes,
    laneHeight: height,
    stair: { x: pitch, y: 0 },
    radius,
    slotKind,
    log: { x: entry.x, columns: hasEntry ? 1 : 0, pitch: cell.width, cell, hasTwoLines: false },
  } as const;
}
