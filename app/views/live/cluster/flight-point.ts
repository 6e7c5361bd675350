/** Computes a message's position from the time alone, so that playback can go forwards or backwards. */
import type { Flight } from "../../../../engine/index.ts";
import { lane, type NodePosition, type Point } from "./geometry.ts";

/** The offset from a link's centre line, which keeps its two directions apart. */
export const LANE_ASIDE = 5;

/** A lost message is drawn up to this fraction of its link. */
export const LOST_AT = 0.5;

/** The fraction of the link that a message has covered. A held message stays where it was stopped. */
export function flightProgress({ sentAt, arrivesAt, heldAt }: FlightTiming, now: number): number {
  if (arrivesAt === null) return 0;
  const span = arrivesAt - sentAt;
  const gone = (heldAt === null ? now : Math.min(now, heldAt)) - sentAt;
  if (span <= 0) return gone >= 0 ? 1 : 0;
  return Math.min(1, Math.max(0, gone / span));
}

export type FlightTiming = Pick<Flight, "sentAt" | "arrivesAt" | "heldAt">;

export interface FlightMark extends Point {
  /** The message has reached the point at which it is drawn as lost. */
  readonly broken: boolean;
}

export function flightPoint(
  flight: FlightTiming & Pick<Flight, "lost">,
  now: number,
  from: NodePosition,
  to: NodePosition,
  aside: number = LANE_ASIDE,
): FlightMark {
  const { a, b } = lane(from, to, aside);
  const progress = flightProgress(flight, now);
  const broken = flight.lost !== null && progress >= LOST_AT;
  const t = broken ? LOST_AT : progress;
  return { x: a.x + (b.x - a.x) * t, y: a.y + (b.y - a.y) * t, broken };
}
