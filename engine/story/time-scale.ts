/**
 * Time that bends. The playhead keeps its pace, and the ruler says which instant of the run it is at: what decides is
 * slowed, waiting is rushed, and each scene lasts until its words were read.
 */
import { type Micros, SECOND } from "../base/units.ts";
import type { Chapter, ShownScene } from "./chapter.ts";
import type { Span } from "./replay.ts";

/** A stretch of the run that passes evenly. `starts` and `lasts` are in seconds of watching. */
export interface Segment extends Span {
  /** Its scene's place in the chapter. */
  readonly scene: number;
  readonly starts: number;
  readonly lasts: number;
  readonly bend: "slow" | "fast" | null;
}

export type TimeScale = readonly Segment[];

const WORDS_A_SECOND = 200 / 60;
const HAN_A_SECOND = 6;
/** To look from the words to the stage. */
const GLANCE_SECONDS = 1;
/** No wait is watched for longer, unless there is more to read. */
const WAIT_SECONDS = 3;
/** How long the run goes on while it waits for the reader. */
const TURN_SECONDS = 20;
/** So much faster than usual is called a bend. */
const FAST = 1.5;

/** In the language in which it takes longer, so that a change of language moves nothing. */
export function readingSeconds({ title, words }: Pick<ShownScene, "title" | "words">): number {
  const english = `${title[0]} ${words[0]}`.split(" ").length / WORDS_A_SECOND;
  const chinese = ((title[1] + words[1]).match(/\p{Script=Han}|\w+/gu)?.length ?? 0) / HAN_A_SECOND;
  return Math.max(english, chinese) + GLANCE_SECONDS;
}

/**
 * @param speed of unbent time
 * @param straight the beginnings of the stretches whose bend was taken out
 */
export function timeScaleOf({ scenes, slowed }: Chapter, speed: number, straight: readonly Micros[] = []): TimeScale {
  let starts = 0;
  return scenes
    .flatMap((shown, scene) =>
      stretchesOf(shown, slowed, speed * SECOND, straight).map((stretch) => ({ ...stretch, scene })),
    )
    .map((stretch) => {
      const laid = { ...stretch, starts };
      starts += stretch.lasts;
      return laid;
    });
}

function stretchesOf(
  scene: ShownScene,
  slowed: Chapter["slowed"],
  usual: Micros,
  straight: readonly Micros[],
): Omit<Segment, "starts" | "scene">[] {
  const inside = slowed.flatMap(({ from, to }) => [from, to]).filter((at) => at > scene.from && at < scene.to);
  const edges = [...new Set([scene.from, ...inside])].sort((a, b) => a - b);
  const pieces = edges.map((from, i) => {
    const to = edges[i + 1] ?? scene.to;
    const unbent = (to - from) / usual;
    const slow = slowed.find((one) => one.from <= from && from < one.to);
    if (straight.includes(from)) return { from, to, unbent, lasts: unbent, kind: "straight" };
    if (slow === undefined) return { from, to, unbent, lasts: Math.min(unbent, WAIT_SECONDS), kind: "wait" };
    return { from, to, unbent, lasts: (slow.seconds * (to - from)) / (slow.to - slow.from), kind: "slow" };
  });
  const needs = scene.turn?.doneBy === null && !scene.turn.isWrong ? TURN_SECONDS : readingSeconds(scene);
  const lacks = Math.max(0, needs - pieces.reduce((sum, { lasts }) => sum + lasts, 0));
  const stays = pieces.findLast(({ kind }) => kind !== "straight");
  return pieces.map((piece) => {
    const lasts = piece.lasts + (piece === stays ? lacks : 0);
    const isSlow = piece.kind === "slow" && lasts > piece.unbent;
    return {
      from: piece.from,
      to: piece.to,
      lasts,
      bend: isSlow ? "slow" : piece.unbent > FAST * lasts ? "fast" : null,
    };
  });
}

export function lengthOf(timeScale: TimeScale): number {
  return timeScale.reduce((sum, { lasts }) => sum + lasts, 0);
}

export function segmentAt(timeScale: TimeScale, watched: number): Segment {
  return (timeScale.findLast(({ starts }) => starts <= watched) ?? timeScale[0]) as Segment;
}

/** The instant that is shown after so many seconds of watching. */
export function instantAt(timeScale: TimeScale, watched: number): Micros {
  const { from, to, starts, lasts } = segmentAt(timeScale, watched);
  return from + Math.floor(part(watched - starts, lasts) * (to - from));
}

/** After how many seconds of watching an instant is shown. */
export function playbackTimeAt(timeScale: TimeScale, at: Micros): number {
  const { from, to, starts, lasts } = (timeScale.findLast((stretch) => stretch.from <= at) ?? timeScale[0]) as Segment;
  return starts + part(at - from, to - from) * lasts;
}

/** The playhead position of a scene's still frame. The extra half microsecond keeps rounding from showing an earlier one. */
export function stillOf(timeScale: TimeScale, { soAt }: Pick<ShownScene, "soAt">): number {
  return playbackTimeAt(timeScale, soAt + 0.5);
}

/** From 0 to 1. */
export function part(some: number, of: number): number {
  return some <= 0 ? 0 : Math.min(1, some / of);
}
