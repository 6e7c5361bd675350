/** Draws lock holds on a canvas. A belief is an outline filled by the actual lease, or red and hatched if false. */
import type { Hold, LabView, Micros, ProcessId } from "../../../../engine/index.ts";
import type { Palette } from "../../../shared/ui/palette.ts";
import { levelAt } from "../../../playback/store/lock-facts.ts";

type Holds = Pick<LabView, "believed" | "held">;

interface Belief {
  readonly client: ProcessId | null;
  readonly from: Micros;
  readonly to: Micros;
  readonly isTrue: boolean;
}

/** Splits each belief where it becomes true or false. */
export function beliefsOf({ believed, held }: Holds, end: Micros): readonly Belief[] {
  return believed.flatMap(({ client, from, to, otherLock = false }) => {
    const parts: Belief[] = [];
    const reach = (until: Micros, isTrue: boolean): void => {
      const part = { client, from: parts.at(-1)?.to ?? from, to: Math.min(until, to ?? end), isTrue };
      if (part.to > part.from) parts.push(part);
    };
    for (const hold of held) {
      if (hold.client !== client) continue;
      reach(hold.from, false);
      reach(hold.to ?? end, true);
    }
    reach(end, otherLock);
    return parts;
  });
}

/** The points of a lease's remaining time: a sawtooth with one tooth per renewal. */
export function levelsOf({ from, to, leases = [] }: Hold, end: Micros): readonly (readonly [Micros, number])[] {
  const all = [{ from, expiresAt: null, span: null }, ...leases];
  return all.flatMap((lease, i) => {
    const until = all[i + 1]?.from ?? to ?? end;
    const empty = Math.max(lease.from, Math.min(until, lease.expiresAt ?? until));
    return [lease.from, empty, until].map((at) => [at, levelAt(lease, at)] as const);
  });
}

interface DrawContext {
  /** The end of intervals that are still open. */
  readonly end: Micros;
  readonly x: (at: Micros) => number;
  /** Returns null if the client has no lane. */
  readonly top: (client: ProcessId | null, isTrue: boolean) => number | null;
  readonly height: number;
  /** Candidate labels. The first that fits is drawn. */
  readonly words: (belief: Belief) => readonly string[];
  readonly palette: Palette;
}

const FILL_ALPHA = 0.3;

export function drawHolds(context: CanvasRenderingContext2D, holds: Holds, sheet: DrawContext): void {
  const { end, x, top, height, palette } = sheet;
  context.fillStyle = palette.keeping;
  context.globalAlpha = FILL_ALPHA;
  for (const hold of holds.held) {
    const y = top(hold.client, true);
    if (y === null) continue;
    context.beginPath();
    context.moveTo(x(hold.from), y + height);
    for (const [at, level] of levelsOf(hold, end)) context.lineTo(x(at), y + height * (1 - level));
    context.lineTo(x(hold.to ?? end), y + height);
    context.fill();
  }
  context.globalAlpha = 1;
  for (const belief of beliefsOf(holds, end)) drawBelief(context, belief, sheet);
}

function drawBelief(context: CanvasRenderingContext2D, belief: Belief, sheet: DrawContext): void {
  const { x, height, palette } = sheet;
  const top = sheet.top(belief.client, belief.isTrue);
  if (top === null) return;
  const box = new DOMRect(x(belief.from), top, Math.max(1, x(belief.to) - x(belief.from)), height);
  context.save();
  context.strokeStyle = belief.isTrue ? palette.keeping : palette.danger;
  context.lineWidth = 1.4 * palette.scale;
  context.beginPath();
  context.roundRect(box.x, box.y, box.width, box.height, 2 * palette.scale);
  context.stroke();
  context.clip();
  if (!belief.isTrue) hatch(context, box, palette.scale);
  label(context, box, belief, sheet);
  context.restore();
}

function hatch(context: CanvasRenderingContext2D, { left, right, top, bottom, height }: DOMRect, scale: number): void {
  context.lineWidth = 0.8 * scale;
  context.beginPath();
  for (let at = left - height; at < right; at += 5 * scale) {
    context.moveTo(at, bottom);
    context.lineTo(at + height, top);
  }
  context.stroke();
}

function label(context: CanvasRenderingContext2D, box: DOMRect, belief: Belief, { words, palette }: DrawContext): void {
  const pad = 4 * palette.scale;
  context.font = `600 ${10.5 * palette.scale}px ${palette.font}`;
  const fitting = words(belief).find((text) => context.measureText(text).width + 2 * pad <= box.width);
  if (fitting === undefined) return;
  context.fillStyle = palette.raised;
  if (!belief.isTrue)
    context.fillRect(box.x + pad / 2, box.y + 1, context.measureText(fitting).width + pad, box.height - 2);
  context.fillStyle = belief.isTrue ? palette.ink : palette.danger;
  context.textAlign = "left";
  context.textBaseline = "middle";
  context.fillText(fitting, box.x + pad, box.y + box.height / 2 + 0.5);
}
