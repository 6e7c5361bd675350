/** Places the hint that says what a click on a member will do. */
import { type Box, centreOf } from "../marks/geometry.ts";
import type { Scene } from "../scene.ts";
import { clearSpot } from "./clearing.ts";

/** These match the hint's style sheet. */
const HINT = { type: { size: 14, weight: 600 }, padding: 12, height: 30, gap: 8 } as const;

/** The hint stands under its disc, or else at the nearest place where it covers no member and no term. */
export function hintBox({ faces, layout, ruler }: Scene, disc: Box, text: string): Box {
  const size = { width: ruler.roomFor(text, HINT.type) + 2 * HINT.padding, height: HINT.height };
  const wanted = centreOf({ ...size, x: disc.x, y: disc.y + disc.height + HINT.gap });
  const members = faces.raft.members.flatMap((one) => [
    one.disc.box,
    ...(one.badge.marks.length > 0 ? [one.badge.box] : []),
  ]);
  const { x, y } = clearSpot(wanted, size, members, layout) ?? wanted;
  return { ...size, x: x - size.width / 2, y: y - size.height / 2 };
}
