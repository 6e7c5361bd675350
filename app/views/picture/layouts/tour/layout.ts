/** The tour's layout is the folded one, with a column for each server's log in the place of the keys. */
import { type FoldedLayout, foldedLayout } from "../folded/layout.ts";
import { stripLines } from "../folded/routes.ts";
import type { Box } from "../../marks/geometry.ts";
import type { Counts, LaneLayout, Room } from "../../scene/layout.ts";
import { boxAt } from "../../scene/routes.ts";

/** A log shows this many of its latest requests. */
export const LOG_ROWS = 3;
const ROW_GAP = 2;
/** The links between the discs hang this far below the strip. */
const UNDER_LINKS = 3;
const COLUMN_MAX = 300;
/** A narrower column has its disc at the left, so that the role has room beside it. */
const CENTRED_FROM = 200;
/** Without the servers, a card is at most this many times as high as it is wide. */
const CARD_ASPECT_MAX = 1.75;
/** The parts of the height that a counter above the cards takes, and the way to it. */
const BAND = { counter: 0.34, way: 0.11 };

type TourCounts = Pick<Counts, "clients" | "members">;

export function tourLayout(room: Room, counts: TourCounts, hasServers: boolean): FoldedLayout {
  const folded = foldedLayout(room, { ...counts, hasResource: true, hasTallKeys: false });
  return hasServers ? withLogs(folded) : withoutServers(folded, room);
}

/** The clients and the counter keep their columns, and share the whole height. */
function withoutServers(folded: FoldedLayout, room: Room): FoldedLayout {
  const card = boxAt(folded.cards, 0);
  const resource = folded.resource ?? card;
  const height = room.height - 2 * card.x - 6;
  const isBetween = resource.y === card.y;
  const above = isBetween ? 0 : (BAND.counter + BAND.way) * height;
  const cardHeight = Math.min(height - above, CARD_ASPECT_MAX * card.width);
  const top = 2 + (height - above - cardHeight) / 2;
  const stretched = (box: Box): Box => ({ ...box, y: top + above, height: cardHeight });
  return {
    ...folded,
    height: Math.floor(room.height),
    cards: folded.cards.map(stretched),
    resource: isBetween ? stretched(resource) : { ...resource, y: top, height: BAND.counter * height },
  };
}

function withLogs(folded: FoldedLayout): FoldedLayout {
  const { width, tray, radius, laneHeight } = folded;
  const key = boxAt(folded.keys, 0);
  const gap = folded.isPhone ? 6 : 0.03 * width;
  const pitch = Math.min(COLUMN_MAX + gap, (width - 2 * key.x + gap) / folded.lanes.length);
  const left = (width - pitch * folded.lanes.length + gap) / 2;
  const top = tray.y + laneHeight + UNDER_LINKS;
  const rowPitch = (key.y + key.height - top + ROW_GAP) / LOG_ROWS;
  const lanes = folded.lanes.map((lane, i): LaneLayout => {
    const box = { ...lane.box, x: left + i * pitch, width: pitch - gap };
    const x = box.x + (box.width >= CENTRED_FROM ? box.width / 2 : radius + 2);
    const slotX = x + radius + 5;
    return {
      ...lane,
      box,
      disc: { ...lane.disc, x },
      slot: { ...box, x: slotX, width: box.x + box.width - slotX + gap / 2 },
      cells: Array.from({ length: LOG_ROWS }, (_, row) => ({
        ...box,
        y: top + row * rowPitch,
        height: rowPitch - ROW_GAP,
      })),
    };
  });
  const layout = { ...folded, lanes, stair: { x: pitch, y: 0 }, slotKind: "small" } as const;
  return { ...layout, lines: stripLines(layout) };
}
