/** Decides which still fits a reader's window. */
import { type Layout, layoutOf, type Room } from "../../../views/picture/scene/layout.ts";
import { hasSmallDiscs, hasTermTags } from "../../../views/picture/scene/routes.ts";
import { registerLayout } from "../../../views/picture/layouts/ring/layout.ts";
import { placeIn } from "./room.ts";

const STACK = { members: 3, clients: 3, keys: 3 };

/** The layout of each page's opening. `e2e/browser/home/stills.spec.ts` fails if a page has another. */
const LAYOUTS = {
  home: (room: Room): Layout => layoutOf(room, STACK),
  raft: (room: Room): Layout => registerLayout(room, { members: 5, clients: 1, entries: 0, isLive: true }),
  "etcd-stack": (room: Room): Layout =>
    layoutOf(room, { ...STACK, hasLongNames: true, hasFreeColumn: true, terminals: "usual" }),
};

export type StillName = keyof typeof LAYOUTS;

export const isStillName = (name: string): name is StillName => Object.hasOwn(LAYOUTS, name);

const layoutIn = (name: StillName, window: Room): Layout => LAYOUTS[name](placeIn(window).room);

export interface Limits {
  /** The most pixels by which a part may be out of place. */
  readonly offset: number;
  /** The largest ratios between two windows' sizes. Texts take other wordings in a window that is very different. */
  readonly ratio: Room;
  /** Whether roles and terms must be named in the same places too. */
  readonly keepsLabels: boolean;
}

/** A common window gets a close match. Any other gets a still unless that would be seen to jump. */
export const CLOSE: Limits = { offset: 6, ratio: { width: 1.09, height: 1.16 }, keepsLabels: true };
export const TOLERABLE: Limits = { offset: 10, ratio: { width: 1.3, height: 1.4 }, keepsLabels: false };

/** What no stretching can change. */
function shapeOf(name: StillName, window: Room, keepsLabels: boolean): string {
  const { isNarrow, measures } = placeIn(window);
  const layout = layoutIn(name, window);
  const { isSide, slotKind, cards, log } = layout;
  // Raft's opening has no entry that could name its term.
  const labels = keepsLabels && [hasSmallDiscs(layout), name !== "raft" && hasTermTags(layout)];
  return JSON.stringify([isNarrow, measures, isSide, slotKind, cards.length, log.columns, log.hasTwoLines, labels]);
}

function edgesOf(name: StillName, window: Room): number[] {
  const { cards, keys, lanes } = layoutIn(name, window);
  const boxes = [...cards, ...keys, ...lanes.flatMap(({ box, cells }) => [box, ...cells])];
  return [
    ...boxes.flatMap(({ x, y, width, height }) => [x, y, x + width, y + height]),
    ...lanes.flatMap(({ disc }) => [disc.x, disc.y]),
  ];
}

const ratioOf = (a: number, b: number): number => Math.max(a / b, b / a);

/** A still's lengths grow evenly with the window, but a layout's do so only in stages. */
export function fits(name: StillName, drawn: Room, window: Room, { offset, ratio, keepsLabels }: Limits): boolean {
  const { width, height } = drawn;
  if (ratioOf(width, window.width) > ratio.width || ratioOf(height, window.height) > ratio.height) return false;
  if (shapeOf(name, drawn, keepsLabels) !== shapeOf(name, window, keepsLabels)) return false;
  const wider = edgesOf(name, { width: width + 1, height });
  const higher = edgesOf(name, { width, height: height + 1 });
  const live = edgesOf(name, window);
  return edgesOf(name, drawn).every((edge, i) => {
    const across = ((wider[i] ?? edge) - edge) * (window.width - width);
    const down = ((higher[i] ?? edge) - edge) * (window.height - height);
    return Math.abs(edge + across + down - (live[i] ?? edge)) <= offset;
  });
}

/** @param drawn the windows that have a still */
export function nearestWindow(name: StillName, drawn: readonly Room[], window: Room): Room | undefined {
  const distanceOf = ({ width, height }: Room): number =>
    ratioOf(width, window.width) ** 2 * ratioOf(height, window.height);
  const near = drawn.toSorted((a, b) => distanceOf(a) - distanceOf(b));
  return near.find((one) => fits(name, one, window, CLOSE)) ?? near.find((one) => fits(name, one, window, TOLERABLE));
}
