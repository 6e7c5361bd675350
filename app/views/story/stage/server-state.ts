/** How servers and their messages look at one moment, for the stage and for its pictures. */
import { isDown, linkKey, type Micros } from "../../../../engine/index.ts";
import {
  asks,
  entryAt,
  type Film,
  heardLeader,
  part,
  type Ruler,
  type Server,
  stretchAt,
  type Trip,
  valueAt,
} from "../../../../engine/replay.ts";
import type { EN } from "../en.ts";

export interface Watched {
  readonly film: Film;
  readonly ruler: Ruler;
  readonly watched: number;
  readonly at: Micros;
}

/** What would be seen for less would flicker: a message becomes the grain on its link, a timer stays full. */
const SEEN_SECONDS_MIN = 0.15;

export function isSeen(span: number, { ruler, watched }: Watched): boolean {
  const { from, to, lasts } = stretchAt(ruler, watched);
  return span * lasts >= SEEN_SECONDS_MIN * (to - from);
}

export function tripsSeen(moment: Watched): Trip[] {
  const { film, at } = moment;
  return film.trips.filter(
    (trip) => trip.at <= at && at < trip.at + trip.takes / (trip.lost ? 2 : 1) && isSeen(trip.takes, moment),
  );
}

/** A lock's entries are in the servers' own terms; the list beside them has the words. */
export function entryIn({ carries }: Trip, { programs, store }: Film): string | undefined {
  if (carries === undefined) return undefined;
  return programs.length > 0 ? "≡" : store === undefined ? carries : carries.split(" ")[0];
}

export function linkBetween(a: Server, b: Server, { film, at }: Watched): "cut" | "down" | undefined {
  const cuts = valueAt(film.cuts, at);
  if (cuts.includes(linkKey({ from: a.id, to: b.id })) || cuts.includes(linkKey({ from: b.id, to: a.id })))
    return "cut";
  return isDown(a.liveness) || isDown(b.liveness) ? "down" : undefined;
}

export function standOf(server: Server, { film, at }: Watched, words: typeof EN) {
  const { id, liveness, role, votes } = server;
  const stand = liveness === "running" ? role : liveness;
  const unheard = stand === "leader" && heardLeader(film, at)?.id !== id;
  const counted = stand === "candidate" && votes > 0 ? words.votes(votes, film.servers.length) : null;
  return {
    stand,
    look: unheard ? "unheard" : asks(server) ? "asks" : isDown(liveness) ? "down" : stand,
    remark: unheard ? words.unheard : counted,
  };
}

export function timerLeft({ place }: Server, moment: Watched): number {
  const { film, at } = moment;
  const timer = film.servers[place]?.timer ?? [];
  const [setAt, span] = entryAt(timer, at);
  if (span === null) return 0;
  const runsFor = (timer.find(([next]) => next > at)?.[0] ?? film.endsAt) - setAt;
  return isSeen(runsFor, moment) ? 1 - part(at - setAt, span) : 1;
}
