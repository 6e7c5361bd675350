/** Finds places for the labels of one frame's messages, so that they cover neither each other nor a process. */
import type { NodePosition, Point, StageBox } from "./geometry.ts";

export class LabelRoom {
  readonly #processes: readonly NodePosition[];
  readonly #labels: StageBox[];

  /** @param taken areas that already have text */
  constructor(processes: Iterable<NodePosition>, taken: readonly StageBox[] = []) {
    this.#processes = [...processes];
    this.#labels = [...taken];
  }

  /** Reserves the first of the centres at which a label fits within the bounds. Null if there is none. */
  take(centres: readonly Point[], width: number, height: number, bounds: StageBox): Point | null {
    for (const centre of centres) {
      const box = { x: centre.x - width / 2, y: centre.y - height / 2, width, height };
      if (!isInside(box, bounds) || this.#labels.some((label) => overlap(box, label))) continue;
      if (this.#processes.some((process) => distance(process, box) < process.rim)) continue;
      this.#labels.push(box);
      return centre;
    }
    return null;
  }
}

const isInside = (box: StageBox, { x, y, width, height }: StageBox): boolean =>
  box.x >= x && box.y >= y && box.x + box.width <= x + width && box.y + box.height <= y + height;

const overlap = (a: StageBox, b: StageBox): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

const distance = ({ x, y }: Point, box: StageBox): number =>
  Math.hypot(Math.max(box.x - x, 0, x - box.x - box.width), Math.max(box.y - y, 0, y - box.y - box.height));
