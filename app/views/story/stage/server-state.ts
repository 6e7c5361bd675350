/** Derives how servers and messages appear at one moment, for both the stage and exported images. */
import { isDown, type Micros, cutsAt, linked } from "../../../../engine/index.ts";
import {
  clampedRatio,
  entryAt,
  type Replay,
  type ReplayMessage,
  segmentAt,
  type ServerSnapshot,
  type TimeScale,
  valueAt,
} from "../../../../engine/replay.ts";
import { shorten } from "../../../shared/shorten.ts";

export interface ReplayFrame {
  readonly replay: Replay;
  readonly timeScale: TimeScale;
  readonly playbackTime: number;
  readonly at: Micros;
}

/** Anything briefer would flicker. Such messages become a dotted link, and such timers stay full. */
const VISIBLE_SECONDS_MIN = 0.15;

export function isVisible(span: number, { timeScale, playbackTime }: ReplayFrame): boolean {
  const { from, to, lasts } = segmentAt(timeScale, playbackTime);
  return span * lasts >= VISIBLE_SECONDS_MIN * (to - from);
}

export function visibleMessages(moment: ReplayFrame): ReplayMessage[] {
  const { replay, at } = moment;
  const isAbsent = (id: string): boolean =>
    replay.servers.some((server) => server.id === id && valueAt(server.samples, at).isAbsent);
  return replay.messages.filter(
    (sent) =>
      sent.at <= at &&
      at < sent.at + sent.duration / (sent.lost ? 2 : 1) &&
      isVisible(sent.duration, moment) &&
      ![sent.from, sent.to].some(isAbsent),
  );
}

const ENTRY_LENGTH_MAX = 20;

/** The label of the entry in a message. Lock entries get a symbol, because the table beside them explains them. */
export function entryIn({ carries }: ReplayMessage, { programs, store }: Replay): string | undefined {
  if (carries === undefined) return undefined;
  return programs.length > 0 ? "≡" : store === undefined ? shorten(carries, ENTRY_LENGTH_MAX) : carries.split(" ")[0];
}

export function linkBetween(
  a: ServerSnapshot,
  b: ServerSnapshot,
  { replay, at }: ReplayFrame,
): "cut" | "down" | undefined {
  if (!linked(cutsAt(replay.account, at), a.id, b.id)) return "cut";
  return isDown(a.liveness) || isDown(b.liveness) ? "down" : undefined;
}

export function timerLeft({ place }: ServerSnapshot, moment: ReplayFrame): number {
  const { replay, at } = moment;
  const timer = replay.servers[place]?.timer ?? [];
  const [setAt, span] = entryAt(timer, at);
  if (span === null) return 0;
  const runsFor = (timer.find(([next]) => next > at)?.[0] ?? replay.endsAt) - setAt;
  return isVisible(runsFor, moment) ? 1 - clampedRatio(at - setAt, span) : 1;
}
