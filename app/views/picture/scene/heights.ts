/** Shares the picture's height among its rows. They grow through stages, from the lowest picture to the highest. */
import { clamp, mix } from "../marks/geometry.ts";

export interface Heights {
  /** The clients' row, and the store's. */
  readonly top: number;
  readonly store: number;
  /** Between each of those and the lanes. */
  readonly gutter: number;
  readonly lane: number;
  /** A lane and the gap under it. */
  readonly pitch: number;
}

export interface Rows {
  /** The clients stand beside the store. */
  readonly isSide: boolean;
  /** A phone has its notes under the discs, so its lanes cannot give up room. */
  readonly isPhone?: boolean;
  /** A folded picture has opened, so the store stays under the lanes, however wide the room. */
  readonly isStacked?: true;
  readonly members: number;
  /** The height of the button or the steps at the foot of each client's card. */
  readonly footer?: number;
  /** The height of what a lesson adds at the foot of each key. Its lanes give up that room. */
  readonly keyFooter?: number;
  /** Terminals take the cards' places, and a list takes those of the keys. `tall`: they get all that the lanes can spare. `low`: they give way to the lanes. */
  readonly terminals?: "usual" | "tall" | "low";
  /** The height of `low` terminals. Default: `LOW_PANELS`. */
  readonly lowPanels?: number;
}

/** The clients' heading. */
export const HEAD = 34;
/** The row under the lanes. Above a store, it reaches into the gutter. */
export const footOf = (isSide: boolean): number => (isSide ? 22 : 14);

/** A disc needs 24 px to be clicked, so at last the gaps between the lanes give way. */
const CROWDED = { lane: 24, pitch: 25 };
/** More than any window has. Terminals and the list can use any height. */
const ENDLESS = 4_000;
/** A terminal of this height has a command and one line of its output. */
const LOW_PANELS = 118;

const lanesAt = (pitch: number): Pick<Heights, "lane" | "pitch"> => ({
  pitch,
  lane: pitch * (pitch >= 50 ? 0.86 : 0.9),
});

/** The lowest picture that is still easy to use. An embed or a story asks for this much room. */
export function snugHeights({ isSide, members, footer = 0, keyFooter = 0, terminals }: Rows): Heights {
  // The buttons for stepping take their room from the lanes, so that an embed keeps its height.
  const stacked = keyFooter > 0 ? 54 : footer > 0 ? 48 : members > 3 ? 54 : 60;
  return {
    top: terminals ? (keyFooter > 0 ? 150 : 182) : 72,
    store: 72,
    gutter: 40,
    ...lanesAt(isSide || members > 5 ? 28 : stacked),
  };
}

function stagesOf(rows: Rows): readonly [Heights, ...Heights[]] {
  const { isSide, isPhone, terminals, keyFooter, isStacked, lowPanels = LOW_PANELS } = rows;
  const snug = snugHeights(rows);
  const lowLanes = { ...snug, ...(isSide ? CROWDED : lanesAt(Math.min(54, snug.pitch))) };
  const cramped = { ...lowLanes, top: terminals ? 128 : 62, store: 62 };
  const lowest = isSide
    ? { ...cramped, top: terminals ? Math.min(100, lowPanels) : 62, gutter: 20 }
    : { ...cramped, ...((keyFooter || isStacked) && !isPhone && lanesAt(28)) };
  const usual = { ...snug, ...lanesAt(Math.max(54, snug.pitch)) };
  if (terminals === "tall") return [lowest, lowLanes, snug, { ...snug, top: ENDLESS }];
  if (terminals === "low") {
    const low = { ...snug, top: lowPanels };
    const roomy = { ...low, gutter: 48, ...lanesAt(108) };
    return [lowest, { ...lowLanes, top: lowPanels }, { ...low, ...lanesAt(54) }, roomy, { ...roomy, top: ENDLESS }];
  }
  if (terminals) {
    const roomy = { top: 212, store: 102, gutter: 61, ...lanesAt(94.5) };
    return [lowest, lowLanes, snug, usual, roomy, { ...roomy, top: ENDLESS, store: ENDLESS }];
  }
  const roomy = { top: 112, store: 112, gutter: 68, ...lanesAt(108) };
  return [lowest, lowLanes, snug, usual, roomy, { top: 124, store: 124, gutter: 96, ...lanesAt(176) }];
}

/** What the footers add to the clients' row and to the store's. Side by side, both rows have one height. */
export function footersOf({ isSide, terminals, footer = 0, keyFooter = 0 }: Rows): Pick<Heights, "top" | "store"> {
  if (!isSide || keyFooter === 0) return { top: footer, store: keyFooter };
  const both = terminals ? 0 : Math.max(footer, keyFooter);
  return { top: both, store: both };
}

export function totalOf({ top, store, gutter, lane, pitch }: Heights, rows: Rows): number {
  const { isSide, members } = rows;
  const footers = footersOf(rows);
  const below = isSide ? 0 : gutter + store + footers.store;
  return HEAD + top + footers.top + gutter + pitch * (members - 1) + lane + footOf(isSide) + below;
}

/** The heights between two stages that fill the room, or else those of the nearest stage. */
export function heightsIn(room: number, rows: Rows): Heights {
  const stages = stagesOf(rows);
  const lower = stages.findLast((stage) => totalOf(stage, rows) <= room) ?? stages[0];
  const upper = stages[stages.lastIndexOf(lower) + 1] ?? lower;
  const part = clamp((room - totalOf(lower, rows)) / (totalOf(upper, rows) - totalOf(lower, rows) || 1), 0, 1);
  const of = (name: keyof Heights): number => mix(lower[name], upper[name], part);
  return {
    top: of("top"),
    store: of(rows.isSide ? "top" : "store"),
    gutter: of("gutter"),
    lane: of("lane"),
    pitch: of("pitch"),
  };
}
