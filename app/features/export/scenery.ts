/**
 * Pictures of a film. What they say is what the story's stage and timeline say, by the same functions; only the shapes
 * are their own, since those of the page need a browser to lay them out.
 */
import { range } from "d3-array";
import { type Micros, SECOND } from "../../../engine/index.ts";
import {
  type Chapter,
  heardLeader,
  hostsAt,
  instantAt,
  type Localized,
  playbackTimeAt,
  type Replay,
  type Script,
  segmentAt,
  type ShownScene,
  type Span,
  type TimeScale,
  timeScaleOf,
} from "../../../engine/replay.ts";
import { defineMessages } from "../../i18n/messages.ts";
import { playbackAxis } from "../../shared/draw/lanes.ts";
import { type Box, cellOf, joined, type Shapes } from "../../shared/draw/svg.ts";
import type { Watched } from "../../views/story/stage/server-state.ts";
import { type Frame, framed, WIDE } from "./draw/frame.ts";
import { drawLogs, drawStore } from "./draw/kept.ts";
import { drawLanes, drawPlayhead } from "./draw/lanes.ts";
import { type Looks, type Pen, penOf } from "./draw/pen.ts";
import { drawPrograms } from "./draw/programs.ts";
import { drawServers } from "./draw/servers.ts";
import { keptLanes } from "./kept-lanes.ts";

export interface Scenery {
  readonly title: Localized;
  readonly replay: Replay;
  readonly timeScale: TimeScale;
  /** None in a run that is no story. */
  readonly scenes: readonly ShownScene[];
}

export function sceneryOf(script: Script, replay: Replay, chapter: Chapter): Scenery {
  return { title: chapter.heading, replay, timeScale: timeScaleOf(chapter, script.speed), scenes: chapter.scenes };
}

/** So long a stretch is watched where no story sets its pace. */
export const PLAIN_SECONDS = 10;
/** A still is looked at for as long as one likes: no message is too quick for it. */
export const STILL_SECONDS = 1e9;

export function plainScenery(title: Localized, replay: Replay, { from, to }: Span, lasts = PLAIN_SECONDS): Scenery {
  return { title, replay, timeScale: [{ from, to, scene: 0, starts: 0, lasts, bend: null }], scenes: [] };
}

export function pictureAt(scenery: Scenery, at: Micros, looks: Looks, frame = WIDE): string {
  return painterOf(scenery, looks, frame)(playbackTimeAt(scenery.timeScale, at), at);
}

export const VIDEO_FRAMES_A_SECOND = 25;
export const SECONDS_MAX = 120;

export function secondsOf({ timeScale }: Pick<Scenery, "timeScale">, { from, to }: Span): number {
  return Math.min(SECONDS_MAX, playbackTimeAt(timeScale, to) - playbackTimeAt(timeScale, from));
}

/** A stretch with time bent as it is watched, in so many frames; both ends are among them. */
export function framesOf(scenery: Scenery, span: Span, looks: Looks, count: number): string[] {
  const { timeScale } = scenery;
  const paint = painterOf(scenery, looks, WIDE);
  const [first, last] = [playbackTimeAt(timeScale, span.from), playbackTimeAt(timeScale, span.to)];
  const steps = Math.max(1, Math.round(count) - 1);
  const playbackTime = range(steps).map((i) => first + ((last - first) * i) / steps);
  return [...playbackTime.map((second) => paint(second, instantAt(timeScale, second))), paint(last, span.to)];
}

function painterOf({ title, replay, timeScale, scenes }: Scenery, looks: Looks, frame: Frame) {
  const pen = penOf(looks);
  const { inside, isNarrow } = frame;
  const all = keptLanes(replay, pen);
  const lanes = all.length > 3 && replay.programs.length > 0 ? all.filter(({ main }) => main) : all;
  const isFull = isNarrow && (replay.calls ?? replay.store) !== undefined;
  const height = isFull ? 0 : Math.min(78, 29 * lanes.length);
  const below = { ...inside, y: inside.y + inside.height - height, height };
  const gutter = lanes.some(({ name }) => name.length > 2) ? 56 : 32;
  const axis = playbackAxis(timeScale, inside.x + gutter, inside.width - gutter);
  const bands = joined(drawLanes(pen, lanes, below, axis));
  return (playbackTime: number, at: Micros): string => {
    const moment = { replay, timeScale, playbackTime, at };
    const scene = scenes[segmentAt(timeScale, playbackTime).scene];
    const time = pen.words.seconds((at / SECOND).toFixed(axis.to - axis.from < 10 * SECOND ? 3 : 1));
    const caption = scene === undefined ? whoLeads(pen, moment) : pen.of(scene.title);
    return framed(pen, frame, { title: pen.of(title), caption, time }, [
      stage(pen, moment, scene?.show, { ...inside, height: inside.height - (isFull ? 0 : height + 12) }, isNarrow),
      !isFull && [bands, drawPlayhead(pen, axis.xOf(at), below)],
    ]);
  };
}

function stage(pen: Pen, moment: Watched, show: ShownScene["show"] | undefined, box: Box, isNarrow: boolean): Shapes {
  const { replay, at } = moment;
  const isLab = replay.programs.length > 0;
  if (isLab && (show !== "servers" || isNarrow || hostsAt(replay, at).length > 0))
    return drawPrograms(pen, moment, box);
  const beside = isLab ? drawPrograms : replay.store ? drawStore : replay.calls ? drawLogs : null;
  const half = (i: number): Box => (isNarrow ? cellOf(box, i, 1, 2, 10) : cellOf(box, i, 2, 1, 28));
  const { x, y, width, height } = beside === null ? box : half(0);
  return [
    drawServers(pen, moment, { x: x + 28, y: y + 5, width: width - 56, height: height - 15 }),
    beside?.(pen, moment, half(1)),
  ];
}

const MESSAGES = defineMessages({ en: { noLeader: "No leader" }, zh: { noLeader: "没有领导者" } });

function whoLeads({ words, lang }: Pen, { replay, at }: Watched): string {
  if (replay.lab !== undefined) return replay.lab.system;
  const leader = heardLeader(replay, at);
  return leader === null ? MESSAGES[lang].noLeader : words.leads(leader.id, leader.term);
}
