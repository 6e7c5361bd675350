/** In a room that is too low for all layers, a scene keeps only those that it is about. They are the usual ones, moved up. */
import type { Hop } from "../../model/hops.ts";
import type { Box } from "../../marks/geometry.ts";
import { HEAD } from "../../scene/heights.ts";
import { type Counts, type Layout, type LayoutMaker, layoutOf, type Room } from "../../scene/layout.ts";
import { laneAt } from "../../scene/routes.ts";
import type { SceneOptions } from "../../scene-content.ts";
import { ROW } from "./lesson.ts";

/** At this scale, the smallest text still has 11.7 px. */
const SCALE_MIN = 0.9;
/** In a room below this height, the lanes must have at least this much, or a break's sign would cover a name. */
const LOW = { room: 320, lane: 40 };
/** The signs on the first lane, and the row under the last, need this much. */
const MARGINS = { above: 18, below: 24 };
const SEARCH_STEPS = 10;

/** Whether the whole picture would have to be scaled down too far to be read, or its lanes squeezed. */
export function isCramped(room: Room, counts: Counts, layOut: LayoutMaker): boolean {
  const { height, laneHeight } = layOut(room, counts);
  return SCALE_MIN * height > room.height || (room.height < LOW.room && laneHeight < LOW.lane);
}

/** The usual layout of a higher room, of which this room shows just the lanes. */
export function lanesLayout(
  room: Room,
  { members, clients, keys, hasLongNames = false }: Counts,
  layOut: LayoutMaker,
): Layout {
  const counts = { members, clients, keys, hasLongNames, isStacked: true } as const;
  const extentOf = (layout: Layout): number =>
    layout.heads.raft.y + MARGINS.below - laneAt(layout, 0).box.y + MARGINS.above;
  // The lanes grow with the room in stages, so the room is found by bisection.
  let height = 0;
  for (let step = 2 ** SEARCH_STEPS; step >= 1; step /= 2)
    if (extentOf(layOut({ ...room, height: height + step }, counts)) <= room.height) height += step;
  const whole = layOut({ ...room, height }, counts);
  const by = laneAt(whole, 0).box.y - MARGINS.above;
  const lifted = <Placed extends { readonly y: number }>(placed: Placed): Placed => ({ ...placed, y: placed.y - by });
  return {
    ...whole,
    height: Math.ceil(extentOf(whole)),
    heads: { ...whole.heads, raft: lifted(whole.heads.raft) },
    lanes: whole.lanes.map(({ box, disc, slot, cells, tail }) => ({
      box: lifted(box),
      disc: lifted(disc),
      slot: lifted(slot),
      cells: cells.map(lifted),
      tail: lifted(tail),
    })),
  };
}

/** With only the lanes on the stage, nothing travels to the store or from it. */
export function withoutStore({ chain, hops, ...options }: SceneOptions): SceneOptions {
  const isInLanes = ({ from, to }: Hop): boolean => from.is !== "store" && to.is !== "store";
  const legs = chain?.legs.filter(
    ({ kind, cause }) => kind !== "apply" && !(kind === "propose" && cause?.is === "expiry"),
  );
  return {
    ...options,
    hasIncident: false,
    hops: hops.filter(isInLanes),
    chain: chain && { ...chain, legs: legs ?? [] },
  };
}

/** The least heights of a terminal and of a table of keys, and the gap above the keys' heading. */
const CONSOLE = { terminal: 88, keys: 96, gap: 2 };
/** A table of more rows asks for more than the usual three rows of notes, and needs that here too. */
const keysLeastOf = ({ keyFooter = 0 }: Counts): number => CONSOLE.keys + Math.max(0, keyFooter - 3 * ROW);

/** The usual layout with its terminal and its keys grown over the lanes, which are not drawn. */
export function consoleLayout(room: Room, counts: Counts): Layout {
  const usual = layoutOf(room, counts);
  const keysLeast = keysLeastOf(counts);
  const sized = (boxes: readonly Box[], y: number, height: number): Box[] =>
    boxes.map((box) => ({ ...box, y, height }));
  if (usual.isSide) {
    const height = Math.max(keysLeast, room.height - HEAD - 1);
    return {
      ...usual,
      height: HEAD + height,
      cards: sized(usual.cards, HEAD, height),
      keys: sized(usual.keys, HEAD, height),
    };
  }
  const heading = usual.heads.store.height + CONSOLE.gap;
  const spare = Math.max(0, room.height - 1 - HEAD - heading - CONSOLE.terminal - keysLeast);
  const terminal = CONSOLE.terminal + 0.6 * spare;
  const keys = keysLeast + 0.4 * spare;
  const keyY = HEAD + terminal + heading;
  return {
    ...usual,
    height: Math.ceil(keyY + keys),
    heads: { ...usual.heads, store: { ...usual.heads.store, y: keyY - usual.heads.store.height } },
    cards: sized(usual.cards, HEAD, terminal),
    keys: sized(usual.keys, keyY, keys),
  };
}
