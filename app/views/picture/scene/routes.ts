/** The lines between the layout's boxes. Members are given by their lanes, and keys by their places. */
import { present } from "../../../../engine/index.ts";
import {
  along,
  type Box,
  centreOf,
  clamp,
  distance,
  mix,
  type Path,
  type Point,
  rounded,
  type Route,
  upright,
} from "../marks/geometry.ts";
import type { LaneLayout, Layout } from "./layout.ts";

export const laneAt = ({ lanes }: Layout, lane: number): LaneLayout => present(lanes[lane], "a member has a lane");

/** Around small discs, the lines, signs and tokens are smaller too. */
export const hasSmallDiscs = ({ radius }: Layout): boolean => radius < 34;

/** Whether a lane has room for a term's name on the edge of a cell. */
export const hasTermTags = ({ laneHeight }: Layout): boolean => laneHeight >= 84;

/** Whatever is beyond the last box is in that box. */
export const boxAt = (boxes: readonly Box[], place: number): Box =>
  present(boxes[clamp(place, 0, boxes.length - 1)], "a row has boxes");

/** A link goes down from the upper member, and turns right into the lower. So each pair has a corner of its own. */
export function linkOf(layout: Layout, from: number, to: number): Route {
  if (layout.lines) return layout.lines.linkOf(from, to);
  const { lanes, radius, stair } = layout;
  const upper = laneAt(layout, Math.min(from, to)).disc;
  const lower = laneAt(layout, Math.max(from, to)).disc;
  const apart = Math.abs(from - to);
  // Up to five members, links leave a disc side by side. With more, they share one trunk.
  const fan = lanes.length > 2 && lanes.length <= 5 ? Math.min(14, (1.1 * radius) / (lanes.length - 2)) : 0;
  const offset = fan * (apart - lanes.length / 2);
  const corner = { x: upper.x - offset, y: lower.y + offset };
  const bend = Math.min(stair.x, stair.y) * (lanes.length <= 3 ? 0.62 * apart : 0.42);
  const path = rounded([{ x: corner.x, y: upper.y }, corner, { x: lower.x, y: corner.y }], bend);
  const inBend = { x: corner.x + 0.29 * bend, y: corner.y - 0.29 * bend };
  // On a phone, the bend may lie on the lower disc, where a break would cover the member's name.
  const isOnDisc = distance(inBend, lower) < radius + 4 && stair.y > 3 * radius;
  const breakAt = isOnDisc ? { x: corner.x, y: lower.y - stair.y / 2 } : inBend;
  return { path: from < to ? path : path.toReversed(), breakAt };
}

/**
 * A wire leaves its card as near to its member as it can, and bends only in the gutter.
 * @param nudge keeps apart the wires of one member
 */
export function wireOf(layout: Layout, card: Box, lane: number, nudge = 0): Route {
  if (layout.lines) return layout.lines.wireOf(card, lane, nudge);
  const { disc } = laneAt(layout, lane);
  const x = disc.x + nudge;
  const top = laneAt(layout, 0).box.y - (layout.siteHead ?? 0);
  const isChip = card.y + card.height <= boxAt(layout.cards, 0).y;
  const above = isChip ? aroundTerminals(layout, card) : [];
  const start = above.at(-1) ?? { x: clamp(x, card.x + 24, card.x + card.width - 24), y: card.y + card.height };
  const path = [...upright(start, { x, y: top - 2 }), { x, y: disc.y }];
  return { path: [...above, ...path], breakAt: along(path, Math.max(layout.gutter, Math.abs(x - start.x)) / 2) };
}

/** A wire that ran under a terminal would seem to be that terminal's. */
function aroundTerminals({ cards, heads }: Layout, chip: Box): Path {
  const { y, height } = boxAt(cards, 0);
  const start = centreOf(chip);
  const x = heads.clients.width + 7;
  return rounded([start, { x: start.x, y: y - 3 }, { x, y: y - 3 }, { x, y: y + height }], 8);
}

/** A line beside a column of cells. The further it goes, the further out it runs, so that each has its own. */
function besideCell({ log }: Layout, cell: Box, lanesApart: number, isLast: boolean): number {
  const right = cell.x + cell.width;
  if (!isLast) return right + (log.pitch - cell.width) / 2;
  return right + Math.min(19, 8 + 3 * lanesApart);
}

/**
 * A copy goes from the leader's cell to one follower's, around the cells between.
 * @param isLast nothing stands to the right of the column
 */
export function copyOf(layout: Layout, from: number, to: number, column: number, isLast: boolean): Route {
  const source = boxAt(laneAt(layout, from).cells, column);
  const start = centreOf(source);
  const end = centreOf(boxAt(laneAt(layout, to).cells, column));
  const breakAt = { x: start.x, y: start.y + (Math.sign(to - from) * layout.stair.y) / 2 };
  if (Math.abs(to - from) <= 1) return { path: [start, end], breakAt };
  const x = besideCell(layout, source, Math.abs(to - from), isLast);
  const out = { x: start.x + source.width / 3, y: start.y };
  const corners = [start, out, { x: out.x, y: breakAt.y }, { x, y: breakAt.y }, { x, y: end.y }, end];
  return { path: rounded(corners, 9), breakAt: { x: out.x, y: breakAt.y } };
}

/** A gap between the logs and the store that is lower than this has room only for a curve. */
const LEVELS_FROM = 54;

/** An expiry goes between a log and the store in both directions, so its first way runs beside the usual line. */
type Track = "usual" | "beside";

/** The way between the logs' edge and a key. */
interface Crossing {
  /** The lane next to the store. */
  readonly outer: number;
  readonly edgeY: number;
  /** The direction from the logs to the store: -1 for up. */
  readonly heading: -1 | 1;
  onwardFrom(x: number): Path;
}

/** From a member's cell to a key's place, around the other members' cells. */
export function applyOf(layout: Layout, lane: number, column: number, place: number, track: Track = "usual"): Path {
  const { log, keys, stair } = layout;
  const cell = boxAt(laneAt(layout, lane).cells, column);
  const start = { ...centreOf(cell), x: cell.x + cell.width * ACROSS[track] };
  const crossing = (layout.isSide ? toStoreAbove : toStoreBelow)(layout, boxAt(keys, place), track);
  if (lane === crossing.outer) return [start, ...crossing.onwardFrom(start.x)];
  // The copies run on the column's right.
  const x = cell.x - (log.pitch - cell.width) / 2;
  const gapY = start.y + (crossing.heading * stair.y) / 2;
  const inner = cell.x + cell.width / 5;
  const corners = [start, { x: inner, y: start.y }, { x: inner, y: gapY }, { x, y: gapY }, { x, y: crossing.edgeY }];
  return [...rounded(corners, 7), ...crossing.onwardFrom(x)];
}

/** Where a track meets a cell or a key, as a part of its width. */
const ACROSS: Readonly<Record<Track, number>> = { usual: 0.5, beside: 0.2 };

function toStoreAbove(layout: Layout, key: Box, track: Track): Crossing {
  const edgeY = laneAt(layout, 0).box.y;
  const end = { x: key.x + key.width * ACROSS[track], y: key.y + key.height + 2 };
  return { outer: 0, edgeY, heading: -1, onwardFrom: (x) => overGutter({ x, y: edgeY }, edgeY, end, track) };
}

function toStoreBelow(layout: Layout, key: Box, track: Track): Crossing {
  const outer = layout.lanes.length - 1;
  const { box } = laneAt(layout, outer);
  const edgeY = box.y + box.height;
  // The bay's tab and the store's heading stand above the keys.
  const end = { x: key.x + key.width - (track === "beside" ? 50 : 20), y: key.y - 28 };
  const onwardFrom = (x: number): Path =>
    end.y - edgeY < LEVELS_FROM
      ? upright({ x, y: edgeY }, end)
      : overGutter({ x, y: edgeY }, edgeY + layout.heads.raft.height, end, track);
  return { outer, edgeY, heading: 1, onwardFrom };
}

/** The two tracks cross the gutter at different levels, chosen so that they do not meet. */
function overGutter(from: Point, gutterY: number, end: Point, track: Track): Path {
  const firstToTurn: Track = from.x > end.x ? "beside" : "usual";
  const y = mix(gutterY, end.y, track === firstToTurn ? 0.25 : 0.58);
  return rounded([from, { x: from.x, y }, { x: end.x, y }, end], 12);
}

/** The place of a count of copies or votes: after the last cell of a log. */
export function countOf(layout: Layout, lane: number, filled: number): Box {
  const { tail } = laneAt(layout, lane);
  return { ...tail, x: Math.min(tail.x, layout.log.x + filled * layout.log.pitch) };
}

/** The dots of a candidate's tally. */
export function tallyOf(layout: Layout, lane: number, voters: number): Box[] {
  const { slot, disc } = laneAt(layout, lane);
  const pitch = Math.min(30, (slot.width - 4) / voters);
  const size = Math.min(pitch - 2, slot.height / 2 - 5);
  return Array.from({ length: voters }, (_, i) => ({
    x: slot.x + 1 + i * pitch,
    y: disc.y + 4,
    width: size,
    height: size,
  }));
}

/** The place of the counter's card, and the parts that give way to it. */
export interface Cover {
  readonly box: Box;
  readonly hidesLogs: boolean;
  readonly hidesStore: boolean;
}

const COVER_MIN = { width: 290, height: 150 };

/** The members stay in sight. Logs that are too small for the card leave it the store's place, alone or as well. */
export function coverOf(layout: Layout): Cover {
  const { log, heads, width, height, isSide } = layout;
  const from = (x: number, y: number, bottom: number): Box => ({ x, y, width: width - x, height: bottom - y });
  const overLogs = from(log.x - 2, laneAt(layout, 0).box.y, heads.raft.y + (isSide ? heads.raft.height : 0));
  if (overLogs.width >= COVER_MIN.width && overLogs.height >= COVER_MIN.height)
    return { box: overLogs, hidesLogs: true, hidesStore: false };
  const box = isSide ? from(overLogs.x, heads.store.y, height) : from(0, heads.raft.y + 4, height + 4);
  return { box, hidesLogs: isSide, hidesStore: true };
}
