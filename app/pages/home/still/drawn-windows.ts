/** Chooses the windows that get a still. They follow from the layouts, so a new layout needs no new list. */
import type { Room } from "../../../views/picture/scene/layout.ts";
import { zoomed } from "./room.ts";
import { CLOSE, fits, type Limits, type StillName, TOLERABLE } from "./windows.ts";

/** Whole screens, and what browsers leave of them. Each gets a still that has exactly its wordings and sizes of type. */
const COMMON = `360x640 360x740 375x667 390x664 390x740 390x844 412x780 412x915 768x1024
  1280x720 1280x800 1366x650 1366x700 1366x768 1440x800 1440x900 1536x730 1920x950 1920x1080`;

const range = (first: number, last: number, step: number): number[] =>
  Array.from({ length: Math.floor((last - first) / step) + 1 }, (_, i) => first + i * step);

const screen = (width: number, lowest: number, highest: number): Room[] =>
  range(lowest, highest, 10).map((height) => zoomed({ width, height }));

/** The widths of common screens, each with the heights that a browser may leave of it. */
const SCREENS: readonly Room[][] = [
  screen(390, 600, 850),
  screen(360, 560, 800),
  screen(430, 700, 940),
  screen(1_366, 600, 770),
  screen(1_280, 580, 800),
  screen(1_440, 700, 900),
  screen(1_536, 680, 870),
  screen(1_728, 900, 1_080),
  screen(1_920, 900, 1_080),
  screen(2_560, 1_240, 1_440),
  screen(820, 1_020, 1_180),
];

/** Windows that do not fill their screen. */
const OTHERS = range(1_000, 1_680, 85).flatMap((width) => range(660, 940, 40).map((height) => ({ width, height })));

/** Adds windows to `drawn` until all of these have a still, each time the one that fits the most. */
function cover(name: StillName, drawn: Room[], windows: readonly Room[], limits: Limits): void {
  let left = windows.filter((window) => !drawn.some((one) => fits(name, one, window, limits)));
  const fitted = new Map(windows.map((one) => [one, left.filter((window) => fits(name, one, window, limits))]));
  while (left.length > 0) {
    const counts = windows.map((one) => left.filter((window) => fitted.get(one)?.includes(window)).length);
    const best = windows.filter((_, i) => counts[i] === Math.max(...counts));
    const middle = best[Math.floor(best.length / 2)] as Room;
    drawn.push(middle);
    left = left.filter((window) => !fitted.get(middle)?.includes(window));
  }
}

export function windowsToDraw(name: StillName): Room[] {
  const drawn = COMMON.split(/\s+/).map((size) => {
    const [width = 0, height = 0] = size.split("x").map(Number);
    return zoomed({ width, height });
  });
  for (const windows of SCREENS) cover(name, drawn, windows, CLOSE);
  cover(name, drawn, OTHERS, TOLERABLE);
  return drawn;
}
