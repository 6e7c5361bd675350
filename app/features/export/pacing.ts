/**
 * Decides which moment each frame of an animation shows. A still preview shows only the first frame, and a run often
 * starts with an empty stage, so an animation opens on a cover and hurries to its first caption.
 */
import { range } from "d3-array";
import type { Micros } from "../../../engine/index.ts";
import {
  instantAt,
  isCaptionDue,
  playbackTimeAt,
  segmentAt,
  type ShownScene,
  type TimeScale,
  type TimeSpan,
} from "../../../engine/replay.ts";

export const SECONDS_MAX = 120;
const COVER_SECONDS = 0.8;
/** The longest time from the cover to the first caption. */
const LEAD_IN_SECONDS = 1;
/** In a short animation, neither of those two takes a larger part. */
const OPENING_SHARE_MAX = 0.2;

export interface Timed {
  readonly timeScale: TimeScale;
  readonly scenes: readonly ShownScene[];
  /** The story's most telling moment. */
  readonly poster?: Micros | undefined;
}

export interface Length {
  readonly seconds: number;
  readonly perSecond: number;
}

export interface Shot {
  readonly playbackTime: number;
  readonly at: Micros;
  /** A still has the trail of its moment, and a moving frame has tokens instead. */
  readonly isStill: boolean;
}

/** When the first caption appears. It is the span's start if the span has a caption from its start, or none at all. */
function firstCaptionIn({ timeScale, scenes }: Timed, { from, to }: TimeSpan): Micros {
  const scene = scenes[segmentAt(timeScale, playbackTimeAt(timeScale, from)).scene];
  return scene === undefined || isCaptionDue(scene, from) || scene.stillTime >= to ? from : scene.stillTime;
}

/** Null if the span starts in the middle of the run, at a moment that has its own words. */
function coverOf(clip: Timed, span: TimeSpan): Micros | null {
  const captionAt = firstCaptionIn(clip, span);
  const isFromStart = span.from <= (clip.scenes[0]?.from ?? 0);
  if (!isFromStart && captionAt === span.from) return null;
  const { poster = span.to } = clip;
  return captionAt <= poster && poster <= span.to ? poster : span.to;
}

/** The length of an animation that keeps the story's own pace from its first caption on. */
export function secondsOf(clip: Timed, span: TimeSpan): number {
  const timeAt = (at: Micros): number => playbackTimeAt(clip.timeScale, at);
  const captionTime = timeAt(firstCaptionIn(clip, span));
  const cover = coverOf(clip, span) === null ? 0 : COVER_SECONDS;
  const leadIn = Math.min(LEAD_IN_SECONDS, captionTime - timeAt(span.from));
  return Math.min(SECONDS_MAX, cover + leadIn + timeAt(span.to) - captionTime);
}

/** The last shot is the span's end. */
export function shotsOf(clip: Timed, span: TimeSpan, { seconds, perSecond }: Length): Shot[] {
  const { timeScale } = clip;
  const count = Math.max(2, Math.round(seconds * perSecond));
  const stillAt = (at: Micros): Shot => ({ playbackTime: playbackTimeAt(timeScale, at), at, isStill: true });
  const framesIn = (most: number): number => Math.ceil(Math.min(most * perSecond, OPENING_SHARE_MAX * count));
  const play = (from: Micros, to: Micros, frames: number): Shot[] => {
    const first = playbackTimeAt(timeScale, from);
    const step = (playbackTimeAt(timeScale, to) - first) / frames;
    return range(frames).map((i) => {
      const playbackTime = first + i * step;
      return { playbackTime, at: Math.max(from, instantAt(timeScale, playbackTime)), isStill: false };
    });
  };
  const coverAt = coverOf(clip, span);
  const cover = coverAt === null ? [] : range(framesIn(COVER_SECONDS)).map(() => stillAt(coverAt));
  const moving = count - cover.length - 1;
  const captionAt = firstCaptionIn(clip, span);
  const waited = playbackTimeAt(timeScale, captionAt) - playbackTimeAt(timeScale, span.from);
  const leadIn = Math.min(moving, framesIn(Math.min(LEAD_IN_SECONDS, waited)));
  return [
    ...cover,
    ...play(span.from, captionAt, leadIn),
    ...play(captionAt, span.to, moving - leadIn),
    stillAt(span.to),
  ];
}
