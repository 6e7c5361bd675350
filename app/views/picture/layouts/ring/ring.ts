/** Places the members on a ring, where every link has a line of its own. */
import { present } from "../../../../../engine/index.ts";
import {
  along,
  type Box,
  centreOf,
  clamp,
  distance,
  nearestOn,
  type Path,
  type Point,
  rounded,
  type Route,
} from "../../marks/geometry.ts";
import type { OwnLines } from "../../scene/layout.ts";

interface Ring extends OwnLines {
  readonly discs: readonly Point[];
  readonly radius: number;
}

export interface RingShape {
  readonly radiusLeast: number;
  readonly radiusMost: number;
  /** The ring may be an ellipse, at most this many times as wide as it is high. */
  readonly widening: number;
}

const USUAL: RingShape = { radiusLeast: 17, radiusMost: 44, widening: 1.3 };
/** A disc's radius is at most this part of the distance to its neighbour. */
const RADIUS_SHARE = 0.26;
/** The room around the ring for a disc's term and its note. */
const RIM = { side: 10, above: 22, below: 30 };
/** The ring may be this many times as high as it is wide. */
const HEIGHTENING = 1.3;
/** A wire enters the ring at its top, and turns at one of these depths, as parts of the ring's height. */
const WIRE_TURNS = Array.from({ length: 16 }, (_, i) => i / 25);
/** At this distance from every link, a wire is seen to be a line of its own. */
const WIRE_APART = 14;

/** The top of the ring is a gap between two members, through which the clients' wires enter. */
export function ringIn(box: Box, members: number, shape = USUAL): Ring {
  const angles = Array.from({ length: members }, (_, i) => (2 * Math.PI * (i - 0.5)) / members);
  const units = angles.map((angle) => ({ x: Math.sin(angle), y: -Math.cos(angle) }));
  const extentOf = (axis: keyof Point): { middle: number; length: number } => {
    const values = units.map((unit) => unit[axis]);
    return {
      middle: (Math.max(...values) + Math.min(...values)) / 2,
      length: Math.max(1, Math.max(...values) - Math.min(...values)),
    };
  };
  const across = extentOf("x");
  const down = extentOf("y");
  const inner = {
    x: box.x + RIM.side,
    y: box.y + RIM.above,
    width: box.width - 2 * RIM.side,
    height: box.height - RIM.above - RIM.below,
  };
  const share = 2 * RADIUS_SHARE * Math.sin(Math.PI / Math.max(5, members));
  const radius = clamp(
    share * Math.min(inner.width / (across.length + 2 * share), inner.height / (down.length + 2 * share)),
    shape.radiusLeast,
    shape.radiusMost,
  );
  const wide = (inner.width - 2 * radius) / across.length;
  const high = (inner.height - 2 * radius) / down.length;
  const reach = { x: Math.min(wide, shape.widening * high), y: Math.min(high, HEIGHTENING * wide) };
  const centre = { x: centreOf(inner).x, y: centreOf(inner).y - down.middle * reach.y };
  const discs = units.map(({ x, y }) => ({ x: centre.x + x * reach.x, y: centre.y + y * reach.y }));
  const discAt = (lane: number): Point => present(discs[lane], "a member has a disc");
  return {
    discs,
    radius,
    linkOf(from, to) {
      const path = [discAt(Math.min(from, to)), discAt(Math.max(from, to))] as const;
      // All the diameters have one midpoint.
      const part = members > 2 && 2 * Math.abs(from - to) === members ? 0.36 : 0.5;
      return { path: from < to ? path : path.toReversed(), breakAt: along(path, part * distance(...path)) };
    },
    wireOf(card, lane, nudge): Route {
      const end = { ...discAt(lane), x: discAt(lane).x + nudge };
      const x = centre.x + nudge;
      const start = { x: clamp(x, card.x + 16, card.x + card.width - 16), y: card.y + card.height };
      const others = discs.filter((_, i) => i !== lane);
      const clearanceOf = (corners: Path): number => {
        const middle = along([end, corners.at(-2) ?? start], 2.2 * radius);
        const fromDiscs = others.map((disc) => 2 * (nearestOn(corners, disc).away - radius));
        return Math.min(WIRE_APART, ...fromDiscs, ...others.map((disc) => nearestOn([end, disc], middle).away));
      };
      const detours = WIRE_TURNS.map((depth) => [
        start,
        { x, y: inner.y - 1 },
        { x, y: inner.y + depth * inner.height },
        end,
      ]);
      const best = detours.reduce((a, b) => (clearanceOf(b) > clearanceOf(a) ? b : a), [start, end]);
      const path = rounded(best, 16);
      return { path, breakAt: along(path, 20) };
    },
  };
}
