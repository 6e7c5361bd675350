/** How servers and their messages look at one moment, for the stage and for its pictures. */
import { isDown, linkKey, type Micros } from "../../../../engine/index.ts";
import {
  asks,
  entryAt,
  type Replay,
  heardLeader,
  part,
  type TimeScale,
  type Server,
  segmentAt,
  type ReplayMessage,
  valueAt,
} from "../../../../engine/replay.ts";
import type { EN } from "../en.ts";

export interface Watched {
  readonly replay: Replay;
  readonly timeScale: TimeScale;
  readonly playbackTime: number;
  readonly at: Micros;
}

/** What would be seen for less would flicker: a message becomes the grain on its link, a timer stays full. */
const SEEN_SECONDS_MIN = 0.15;

export function isSeen(span: number, { timeScale, playbackTime }: Watched): boolean {
  const { from, to, lasts } = segmentAt(timeScale, playbackTime);
  return span * lasts >= SEEN_SECONDS_MIN * (to - from);
}

export function visibleMessages(moment: Watched): ReplayMessage[] {
  const { replay, at } = moment;
  return replay.trips.filter(
    (trip) => trip.at <= at && at < trip.at + trip.takes / (trip.lost ? 2 : 1) && isSeen(trip.takes, moment),
  );
}

/** A lock's entries are in the servers' own terms; the list beside them has the words. */
export function entryIn({ carries }: ReplayMessage, { programs, store }: Replay): string | undefined {
  if (carries === undefined) return undefined;
  return programs.length > 0 ? "≡" : store === undefined ? carries : carries.split(" ")[0];
}

export function linkBetween(a: Server, b: Server, { replay, at }: Watched): "cut" | "down" | undefined {
  const cuts = valueAt(replay.cuts, at);
  if (cuts.includes(linkKey({ from: a.id, to: b.id })) || cuts.includes(linkKey({ from: b.id, to: a.id })))
    return "cut";
  return isDown(a.liveness) || isDown(b.liveness) ? "down" : undefined;
}

export function standOf(server: Server, { replay, at }: Watched, words: typeof EN) {
  const { id, liveness, role, votes } = server;
  const stand = liveness === "running" ? role : liveness;
  const unheard = stand === "leader" && heardLeader(replay, at)?.id !== id;
  const counted = stand === "candidate" && votes > 0 ? words.votes(votes, replay.servers.length) : null;
  return {
    stand,
    look: unheard ? "unheard" : asks(server) ? "asks" : isDown(liveness) ? "down" : stand,
    remark: unheard ? words.unheard : counted,
  };
}

export function timerLeft({ place }: Server, moment: Watched): number {
  const { replay, at } = moment;
  const timer = replay.servers[place]?.timer ?? [];
  const [setAt, span] = entryAt(timer, at);
  if (span === null) return 0;
  const runsFor = (timer.find(([next]) => next > at)?.[0] ?? replay.endsAt) - setAt;
  return isSeen(runsFor, moment) ? 1 - part(at - setAt, span) : 1;
}
