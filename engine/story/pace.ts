/**
 * Gives a chapter its time scale. A caption appears when its scene begins, and the run plays to the scene's still.
 * Time stops there while the caption is read, and the run then travels to the next scene. Decisive moments are slowed
 * down, and waits are fast-forwarded.
 */
import { type Micros, MS, SECOND } from "../base/units.ts";
import { BEAT } from "../trace/leg.ts";
import type { Chapter, EvaluatedPrediction, ShownScene } from "./chapter-data.ts";
import type { TimeSpan } from "./replay.ts";
import type { TimeScale, TimeScaleSegment } from "./time-scale.ts";

type Piece = Omit<TimeScaleSegment, "starts" | "scene">;

/** What decides the speed of any span of a chapter. */
interface Speeds extends Pick<Chapter, "slowed"> {
  /** Simulated time per second of playback. */
  readonly baseRate: Micros;
  readonly atBaseSpeed: readonly Micros[];
}

const WORDS_A_SECOND = 200 / 60;
const HAN_A_SECOND = 6;
/** Extra time per scene for the user to look from the text to the stage. */
const GLANCE_SECONDS = 1;
/** A user who is watching the run reads at this part of the usual speed. */
const READING_WHILE_WATCHING = 0.5;
const REST_SECONDS_MIN = 3;
/** With Play, a turn rests for this long, and then gives its hint. */
const TURN_SECONDS = 20;
/** With Play, a question rests for its reading time and for this long, and is then skipped. */
const THINKING_SECONDS = 2;
/** The least playback time of the way to a still. */
const APPROACH_SECONDS = 2;
/** Nothing can be seen to move in a shorter span, so it is not stretched. */
const MOTION_MIN: Micros = MS / 10;
/** The maximum playback time of a wait. */
const WAIT_SECONDS = 3;
/** A segment that is faster than the base speed by more than this factor is marked as fast-forwarded. */
const FAST = 1.5;

/** The reading time in the slower of the two languages, so that switching language does not change the timing. */
export function readingSeconds({ title, text }: Pick<ShownScene, "title" | "text">): number {
  const english = `${title[0]} ${text[0]}`.split(" ").length / WORDS_A_SECOND;
  const chinese = ((title[1] + text[1]).match(/\p{Script=Han}|\w+/gu)?.length ?? 0) / HAN_A_SECOND;
  return Math.max(english, chinese) + GLANCE_SECONDS;
}

export interface Pacing {
  /** The start times of the segments that were reset to the base speed. */
  readonly atBaseSpeed?: readonly Micros[];
  /** Whether there is time for the scenes' questions, and for their answers. */
  readonly asks?: boolean | undefined;
}

/** @param speed the script's base speed */
export function timeScaleOf({ scenes, slowed }: Chapter, speed: number, pacing: Pacing = {}): TimeScale {
  const { atBaseSpeed = [], asks } = pacing;
  const speeds = { slowed, baseRate: speed * SECOND, atBaseSpeed };
  let starts = 0;
  return scenes.flatMap((shown, scene) => {
    const told = shown.rests ? aroundStill(shown, speeds) : piecesOf(shown, speeds, readingSeconds(shown));
    const pieces = asks ? told.flatMap((piece) => withQuestions(piece, shown.ask, scenes[scene + 1]?.ask)) : told;
    return pieces.map((piece) => {
      const segment = { ...piece, scene, starts };
      starts += piece.lasts;
      return segment;
    });
  });
}

const secondsOf = (pieces: readonly Pick<Piece, "lasts">[]): number =>
  pieces.reduce((sum, { lasts }) => sum + lasts, 0);

/** A rest is longer if it shows an answer, and is followed by the question about the next scene. */
function withQuestions(piece: Piece, answered?: EvaluatedPrediction, asked?: EvaluatedPrediction): Piece[] {
  if (piece.phase !== "rest") return [piece];
  const explaining = answered ? readingSeconds({ title: ["", ""], text: answered.why }) - GLANCE_SECONDS : 0;
  const rest = { ...piece, lasts: piece.lasts + explaining };
  if (asked === undefined) return [rest];
  const choices = (language: 0 | 1): string => asked.choices.map((label) => label[language]).join(" ");
  const reading = readingSeconds({ title: asked.question, text: [choices(0), choices(1)] });
  return [rest, { ...piece, phase: "question", lasts: reading + THINKING_SECONDS }];
}

function aroundStill(scene: ShownScene, speeds: Speeds): Piece[] {
  const { stillTime: still, turn, moment } = scene;
  const play = (from: Micros, to: Micros, least = 0): Piece[] =>
    from < to ? piecesOf({ from, to }, speeds, to - from < MOTION_MIN ? 0 : least) : [];
  // The still shows the effect of its own instant, so that instant's beat comes before it.
  const hasBeat = speeds.slowed.some(({ from, to }) => from === still && to === still + BEAT);
  const approach = [...play(scene.from, still, APPROACH_SECONDS), ...(hasBeat ? play(still, still + BEAT) : [])];
  // A user's scene begins with its still, so the travel is the only way to the next one.
  const travel = play(still + 1, scene.to, moment ? APPROACH_SECONDS : 0);
  const isAsking = turn?.doneBy === null && !turn.isWrong;
  const unread = readingSeconds(scene) - READING_WHILE_WATCHING * secondsOf(approach);
  const rest: Piece = {
    from: still,
    to: still,
    lasts: isAsking ? TURN_SECONDS : Math.max(REST_SECONDS_MIN, unread),
    speedChange: null,
    phase: "rest",
    pace: paceBetween(approach, travel) ?? speeds.baseRate,
  };
  return [...approach, rest, ...travel.map((piece): Piece => ({ ...piece, phase: "travel" }))];
}

/** The slower of the two motions that meet at a rest, so that no message vanishes when time stops. */
function paceBetween(approach: readonly Piece[], travel: readonly Piece[]): Micros | undefined {
  const isMotion = ({ from, to }: Piece): boolean => to - from > BEAT;
  const paces = [approach.findLast(isMotion), travel.find(isMotion)].flatMap((piece) =>
    piece === undefined ? [] : (piece.to - piece.from) / piece.lasts,
  );
  return paces.length === 0 ? undefined : Math.min(...paces);
}

/** @param least the least playback time of the whole span */
function piecesOf(span: TimeSpan, { slowed, baseRate, atBaseSpeed }: Speeds, least: number): Piece[] {
  const inside = slowed.flatMap(({ from, to }) => [from, to]).filter((at) => at > span.from && at < span.to);
  const edges = [...new Set([span.from, ...inside])].sort((a, b) => a - b);
  const pieces = edges.map((from, i) => {
    const to = edges[i + 1] ?? span.to;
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
  const shortfall = Math.max(0, least - secondsOf(pieces));
  // A hop keeps its pace, so the missing time goes to a wait.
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
