/** Raft's picture on a phone: each member starts its log's row, one step further right than the member above. */
import { clamp } from "../../marks/geometry.ts";
import type { Room } from "../../scene/layout.ts";
import {
  CARD,
  CARD_HEIGHT,
  cardsIn,
  CELL,
  columnsIn,
  headsAt,
  laneHeightAt,
  LINE,
  type RegisterCounts,
  type RegisterLayout,
  rowsOf,
  STAIRS,
  TAIL,
  TOP,
  VOTES,
} from "./measures.ts";

export function stairsLayout({ width, height }: Room, counts: RegisterCounts): RegisterLayout {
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
