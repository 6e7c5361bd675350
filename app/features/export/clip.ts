/**
 * Renders a replay as SVG images and animation frames. The text comes from the same functions as the story's stage and
 * timeline. The shapes are drawn separately, because the page's need a browser for layout.
 */
import { range } from "d3-array";
import { type Micros, SECOND } from "../../../engine/index.ts";
import {
  activeLeader,
  type Chapter,
  hostsAt,
  instantAt,
  type Localized,
  playbackTimeAt,
  type Replay,
  segmentAt,
  type ShownScene,
  type StoryScript,
  type TimeScale,
  timeScaleOf,
  type TimeSpan,
} from "../../../engine/replay.ts";
import { defineMessages } from "../../i18n/messages.ts";
import { playbackAxis } from "../../shared/draw/lanes.ts";
import { cellOf, toMarkup, type Rect, type Shapes } from "../../shared/draw/svg.ts";
import type { ReplayFrame } from "../../views/story/stage/server-state.ts";
import { drawFrame, type ImageFrame, WIDE } from "./draw/frame.ts";
import { cachedLanes, drawLanes, drawPlayhead } from "./draw/lanes.ts";
import { drawPrograms } from "./draw/programs.ts";
import { drawLogs, drawStore } from "./draw/server-data.ts";
import { drawServers } from "./draw/servers.ts";
import { type Appearance, type DrawStyle, drawStyleOf } from "./draw/style.ts";

export interface Clip {
  readonly title: Localized;
  readonly replay: Replay;
  readonly timeScale: TimeScale;
  readonly scenes: readonly ShownScene[];
}

export function clipOf(script: StoryScript, replay: Replay, chapter: Chapter): Clip {
  return { title: chapter.heading, replay, timeScale: timeScaleOf(chapter, script.speed), scenes: chapter.scenes };
}

/** The default duration of an animation, if no story sets the pace. */
export const PLAIN_SECONDS = 10;
/** A still image has no time limit, so every message in flight is drawn, however fast. */
export const STILL_SECONDS = 1e9;

export function plainClip(title: Localized, replay: Replay, { from, to }: TimeSpan, lasts = PLAIN_SECONDS): Clip {
  return { title, replay, timeScale: [{ from, to, scene: 0, starts: 0, lasts, speedChange: null }], scenes: [] };
}

export function imageAt(clip: Clip, at: Micros, appearance: Appearance, frame = WIDE): string {
  return painterOf(clip, appearance, frame)(playbackTimeAt(clip.timeScale, at), at);
}

export const VIDEO_FRAMES_A_SECOND = 25;
export const SECONDS_MAX = 120;

export function secondsOf({ timeScale }: Pick<Clip, "timeScale">, { from, to }: TimeSpan): number {
  return Math.min(SECONDS_MAX, playbackTimeAt(timeScale, to) - playbackTimeAt(timeScale, from));
}

/** Renders `count` frames at the story's playback pace, including both ends of the span. */
export function framesOf(clip: Clip, span: TimeSpan, appearance: Appearance, count: number): string[] {
  const { timeScale } = clip;
  const paint = painterOf(clip, appearance, WIDE);
  const [first, last] = [playbackTimeAt(timeScale, span.from), playbackTimeAt(timeScale, span.to)];
  const steps = Math.max(1, Math.round(count) - 1);
  const playbackTime = range(steps).map((i) => first + ((last - first) * i) / steps);
  return [...playbackTime.map((second) => paint(second, instantAt(timeScale, second))), paint(last, span.to)];
}

function painterOf({ title, replay, timeScale, scenes }: Clip, appearance: Appearance, frame: ImageFrame) {
  const style = drawStyleOf(appearance);
  const { inside, isNarrow } = frame;
  const all = cachedLanes(replay, style);
  const lanes = all.length > 3 && replay.programs.length > 0 ? all.filter(({ main }) => main) : all;
  const isFull = isNarrow && (replay.calls ?? replay.store) !== undefined;
  const height = isFull ? 0 : Math.min(78, 29 * lanes.length);
  const below = { ...inside, y: inside.y + inside.height - height, height };
  const gutter = lanes.some(({ name }) => name.length > 2) ? 56 : 32;
  const axis = playbackAxis(timeScale, inside.x + gutter, inside.width - gutter);
  const bands = toMarkup(drawLanes(style, lanes, below, axis));
  return (playbackTime: number, at: Micros): string => {
    const moment = { replay, timeScale, playbackTime, at };
    const scene = scenes[segmentAt(timeScale, playbackTime).scene];
    const time = style.strings.seconds((at / SECOND).toFixed(axis.to - axis.from < 10 * SECOND ? 3 : 1));
    const caption = scene === undefined ? leaderLabel(style, moment) : style.of(scene.title);
    return drawFrame(style, frame, { title: style.of(title), caption, time }, [
      stage(style, moment, scene?.show, { ...inside, height: inside.height - (isFull ? 0 : height + 12) }, isNarrow),
      !isFull && [bands, drawPlayhead(style, axis.xOf(at), below)],
    ]);
  };
}

function stage(
  style: DrawStyle,
  moment: ReplayFrame,
  show: ShownScene["show"] | undefined,
  box: Rect,
  isNarrow: boolean,
): Shapes {
  const { replay, at } = moment;
  const isLab = replay.programs.length > 0;
  if (isLab && (show !== "servers" || isNarrow || hostsAt(replay, at).length > 0))
    return drawPrograms(style, moment, box);
  const beside = isLab ? drawPrograms : replay.store ? drawStore : replay.calls ? drawLogs : null;
  const half = (i: number): Rect => (isNarrow ? cellOf(box, i, 1, 2, 10) : cellOf(box, i, 2, 1, 28));
  const { x, y, width, height } = beside === null ? box : half(0);
  return [
    drawServers(style, moment, { x: x + 28, y: y + 5, width: width - 56, height: height - 15 }),
    beside?.(style, moment, half(1)),
  ];
}

const MESSAGES = defineMessages({ en: { noLeader: "No leader" }, zh: { noLeader: "没有领导者" } });

function leaderLabel({ strings, lang }: DrawStyle, { replay, at }: ReplayFrame): string {
  if (replay.lab !== undefined) return replay.lab.system;
  const leader = activeLeader(replay, at);
  return leader === null ? MESSAGES[lang].noLeader : strings.leads(leader.id, leader.term);
}
