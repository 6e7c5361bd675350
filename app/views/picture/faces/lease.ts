/** A lease's bar. */
import type { Micros } from "../../../../engine/index.ts";
import { levelOf } from "../model/key-model.ts";
import type { LeaseContent } from "../model/content.ts";
import type { Box } from "../marks/geometry.ts";
import { type Mark, plate } from "../marks/marks.ts";

/** A lease with less than this part left is drawn as a warning. */
const LOW_LEVEL = 0.45;
const DOT_PITCH = 11.2;

/** @param holds its key holds the lock */
export function leaseBar({ lease, draining }: LeaseContent, box: Box, at: Micros, holds = false): readonly Mark[] {
  if (lease === null) return [];
  const level = levelOf(lease, at);
  if (level === 0) return [plate(box, { fill: "danger-wash", edge: { paint: "danger", width: 1.5 } })];
  if (draining === null) return [untimed(box)];
  const paint = level < LOW_LEVEL ? "danger" : holds ? "keeping" : "following";
  return [{ is: "bar", box, level, draining, paint, track: "line" }];
}

/** A row of dots stands for a lease that nobody counts down. */
function untimed({ x, y, width, height }: Box): Mark {
  const pitch = width / Math.max(1, Math.round(width / DOT_PITCH));
  const middle = y + height / 2;
  const path = [
    { x: x + pitch / 2, y: middle },
    { x: x + width, y: middle },
  ];
  return { is: "line", path, paint: "line-strong", width: 0.6 * Math.min(pitch, height), dashes: [0, pitch] };
}
