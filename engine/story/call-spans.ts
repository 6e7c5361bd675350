/** Gives the clients' calls their time on screen, in a scene that dims Raft. */
import { type Micros, MS } from "../base/units.ts";
import type { ClientServerMessage, ProgramReplay } from "./lab-replay.ts";
import type { TimeSpan } from "./track.ts";
import type { HopSpan } from "./views-replay.ts";

/** In seconds of playback: the most and the least that one call takes, and the most that a scene's calls take together. */
const SECONDS = { most: 1.2, least: 0.7, scene: 4.5 };
/** Calls that are further apart than this belong to different bursts. */
const PAUSE: Micros = 100 * MS;

/** HTTP/2 opens a connection with its settings, which answer no call. */
export const isCall = ({ summary }: ClientServerMessage): boolean => summary !== "SETTINGS";

/** The spans in which a call travels. Each call begins and ends at the edge of one. Later calls may get no time. */
export function callSpans(programs: readonly ProgramReplay[], scene: TimeSpan): HopSpan[] {
  const calls = programs
    .flatMap(({ wire }) => wire)
    .filter((call) => isCall(call) && scene.from < call.at + call.duration && call.at < scene.to);
  const ends = calls.flatMap(({ at, duration }) => [Math.max(at, scene.from), Math.min(at + duration, scene.to)]);
  const edges = [...new Set(ends)].sort((a, b) => a - b);
  const spans = edges.flatMap((from, i) => {
    const to = edges[i + 1];
    const call = calls.find(({ at, duration }) => at <= from && from < at + duration);
    return to === undefined || call === undefined ? [] : { from, to, trips: (to - from) / call.duration };
  });
  const tripsIn = (some: typeof spans): number => some.reduce((sum, { trips }) => sum + trips, 0);
  const pace = Math.max(SECONDS.least, Math.min(SECONDS.most, SECONDS.scene / tripsIn(spans)));
  // A burst of calls is not cut short, because its last ones would vanish on their way.
  const count = spans.findIndex(
    ({ from }, i) => pace * tripsIn(spans.slice(0, i)) >= SECONDS.scene && from > (spans[i - 1]?.to ?? from) + PAUSE,
  );
  return spans
    .slice(0, count < 0 ? undefined : count)
    .map(({ from, to, trips }) => ({ from, to, seconds: pace * trips, isHop: true }));
}
