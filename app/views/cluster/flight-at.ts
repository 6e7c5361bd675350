import type { MessageId, View } from "../../../engine/index.ts";
import { flightPoint } from "./flight-point.ts";
import type { Point, StageLayout } from "./geometry.ts";
import { laneAside } from "./motion.ts";

const HIT_RADIUS = 14;

/** Finds the message nearest to a point, within `reach` pixels. */
export function flightAt(
  point: Point,
  view: Pick<View, "flights">,
  now: number,
  layout: StageLayout,
  reach = HIT_RADIUS,
): MessageId | null {
  let best: MessageId | null = null;
  let nearest = reach * layout.scale;
  for (const flight of view.flights.values()) {
    const from = layout.places.get(flight.from);
    const to = layout.places.get(flight.to);
    if (from === undefined || to === undefined) continue;
    const at = flightPoint(flight, now, from, to, laneAside(layout));
    const distance = Math.hypot(at.x - point.x, at.y - point.y);
    if (distance < nearest) {
      nearest = distance;
      best = flight.id;
    }
  }
  return best;
}
