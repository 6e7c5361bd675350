/**
 * Maps playback time to story time. The playhead moves at a constant rate while the simulation speed varies: decisive
 * moments are slowed down, waits are fast-forwarded, and each scene lasts long enough to read its text.
 */
import { type Micros, SECOND } from "../base/units.ts";
import { BEAT } from "../trace/leg.ts";
import type { Chapter, ShownScene } from "./chapter.ts";
import type { TimeSpan } from "./replay.ts";

/** A span of the run that plays at constant speed. `starts` and `lasts` are in seconds of playback. */
export interface TimeScaleSegment extends TimeSpan {
  /** The index of the segment's scene in the chapter. */
  readonly scene: number;
  readonly starts: number;
  readonly lasts: number;
  readonly speedChange: "slow" | "fast" | null;
}

export type TimeScale = readonly TimeScaleSegment[];

const WORDS_A_SECOND = 200 / 60;
const HAN_A_SECOND = 6;
/** Extra time per scene for the user to look from the text to the stage. */
const GLANCE_SECONDS = 1;
/** The maximum playback time of a wait, unless the text takes longer to read. */
const WAIT_SECONDS = 3;
/** The playback time of a scene that waits for the user to act. */
const TURN_SECONDS = 20;
/** A segment that is faster than the base speed by more than this factor is marked as fast-forwarded. */
const FAST = 1.5;

/** The reading time in the slower of the two languages, so that switching language does not change the timing. */
export function readingSeconds({ title, text }: Pick<ShownScene, "title" | "text">): number {
  const english = `${title[0]} ${text[0]}`.split(" ").length / WORDS_A_SECOND;
  const chinese = ((title[1] + text[1]).match(/\p{Script=Han}|\w+/gu)?.length ?? 0) / HAN_A_SECOND;
  return Math.max(english, chinese) + GLANCE_SECONDS;
}

/**
 * @param speed the script's base speed
 * @param atBaseSpeed the start times of the segments that were reset to the base speed
 */
export function timeScaleOf(
  { scenes, slowed }: Chapter,
  speed: number,
  atBaseSpeed: readonly Micros[] = [],
): TimeScale {
  let starts = 0;
  return scenes
    .flatMap((shown, scene) =>
      segmentsOf(shown, slowed, speed * SECOND, atBaseSpeed).map((segment) => ({ ...segment, scene })),
    )
    .map((segment) => {
      const laid = { ...segment, starts };
      starts += segment.lasts;
      return laid;
    });
}

function segmentsOf(
  scene: ShownScene,
  slowed: Chapter["slowed"],
  baseRate: Micros,
  atBaseSpeed: readonly Micros[],
): Omit<TimeScaleSegment, "starts" | "scene">[] {
  const inside = slowed.flatMap(({ from, to }) => [from, to]).filter((at) => at > scene.from && at < scene.to);
  const edges = [...new Set([scene.from, ...inside])].sort((a, b) => a - b);
  const pieces = edges.map((from, i) => {
    const to = edges[i + 1] ?? scene.to;
    const baseSeconds = (to - from) / baseRate;
    const slow = slowed.find((one) => one.from <= from && from < one.to);
    if (atBaseSpeed.includes(from)) return { from, to, baseSeconds, lasts: baseSeconds, kind: "base" };
    if (slow === undefined) return { from, to, baseSeconds, lasts: Math.min(baseSeconds, WAIT_SECONDS), kind: "wait" };
    return {
      from,
      to,
      baseSeconds,
      lasts: (slow.seconds * (to - from)) / (slow.to - slow.from),
      kind: slow.isHop ? "hop" : "slow",
    };
  });
  const needs = scene.turn?.doneBy === null && !scene.turn.isWrong ? TURN_SECONDS : readingSeconds(scene);
  const shortfall = Math.max(0, needs - pieces.reduce((sum, { lasts }) => sum + lasts, 0));
  // A hop keeps its pace, so the reading time goes to a wait.
  const padded =
    pieces.findLast(({ kind }) => kind !== "base" && kind !== "hop") ?? pieces.findLast(({ kind }) => kind === "hop");
  return pieces.map((piece) => {
    const lasts = piece.lasts + (piece === padded ? shortfall : 0);
    const isSlow = piece.kind === "hop" || (piece.kind === "slow" && lasts > piece.baseSeconds);
    return {
      from: piece.from,
      to: piece.to,
      lasts,
      speedChange: isSlow ? "slow" : piece.baseSeconds > FAST * lasts ? "fast" : null,
    };
  });
}

export function lengthOf(timeScale: TimeScale): number {
  return timeScale.reduce((sum, { lasts }) => sum + lasts, 0);
}

export function segmentAt(timeScale: TimeScale, playbackTime: number): TimeScaleSegment {
  return (timeScale.findLast(({ starts }) => starts <= playbackTime) ?? timeScale[0]) as TimeScaleSegment;
}

/** The story time shown at a playback time in seconds. */
export function instantAt(timeScale: TimeScale, playbackTime: number): Micros {
  const { from, to, starts, lasts } = segmentAt(timeScale, playbackTime);
  return from + Math.floor(clampedRatio(playbackTime - starts, lasts) * (to - from));
}

/** The same with its fraction, which tells how far a beat has come. */
export function clockAt(timeScale: TimeScale, playbackTime: number): number {
  const { from, to, starts, lasts } = segmentAt(timeScale, playbackTime);
  return from + clampedRatio(playbackTime - starts, lasts) * (to - from);
}

/** From this part of a beat on, its effect is shown. */
export const BEAT_OVER = 0.99;

/** The playback time, in seconds, at which a story time is shown. */
export function playbackTimeAt(timeScale: TimeScale, at: Micros): number {
  const { from, to, starts, lasts } = (timeScale.findLast((segment) => segment.from <= at) ??
    timeScale[0]) as TimeScaleSegment;
  return starts + clampedRatio(at - from, to - from) * lasts;
}

/**
 * The playback time of a simulated time. It aims at the middle of the microsecond, so rounding cannot miss it. If that
 * microsecond is a beat, it aims at the beat's end.
 */
export function exactlyAt(timeScale: TimeScale, at: Micros): number {
  const isBeat = timeScale.some(
    ({ from, to, speedChange }) => from === at && to === at + BEAT && speedChange === "slow",
  );
  return playbackTimeAt(timeScale, at + (isBeat ? (1 + BEAT_OVER) / 2 : 0.5));
}

/** The ratio, clamped to the range 0 to 1. */
export function clampedRatio(some: number, of: number): number {
  return some <= 0 ? 0 : Math.min(1, some / of);
}
