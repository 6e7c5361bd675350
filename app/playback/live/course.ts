/** A course is a list of speeds, each up to a simulated time. The playback clock runs along it. */
import type { SpeedSegment } from "../../../engine/index.ts";

export type Course = readonly SpeedSegment[];

/** The simulated time that the picture shows, between two views. */
export interface Clock {
  /** It has a fraction, and is up to a frame ahead of the view. */
  readonly at: number;
  /** Simulated microseconds per millisecond of wall time. It is 0 while paused, and while the engine is awaited. */
  readonly rate: number;
}

export const segmentAt = (course: Course, at: number): SpeedSegment | undefined => course.find(({ to }) => to > at);

/** Simulated microseconds per millisecond of wall time. */
export const rateOf = ({ speed }: SpeedSegment): number => 1_000 * speed;

/** Where a clock stands after some wall time. It has a fraction, and stops at the end of the course. */
export function runClock(course: Course, from: number, wallMs: number): number {
  let at = from;
  let leftMs = wallMs;
  for (const segment of course) {
    if (segment.to <= at) continue;
    const takesMs = (segment.to - at) / rateOf(segment);
    if (takesMs > leftMs) return at + leftMs * rateOf(segment);
    at = segment.to;
    leftMs -= takesMs;
  }
  return at;
}
