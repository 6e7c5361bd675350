/** The part of a replay from which the page's own view of any moment is rebuilt. Its times are the simulation's. */
import { type Micros, SECOND } from "../base/units.ts";
import type { ProcessId } from "../bus/command.ts";
import { idleSpeedOf, picturedIn } from "../systems/all/views.ts";
import { ALARMS, type Leg, type Outlook } from "../trace/leg.ts";
import { paceLegs } from "../trace/leg-pace.ts";
import type { Delta } from "../trace/view.ts";
import type { TimeSpan, Track } from "./track.ts";

/** A longer span is sampled on a grid, which misses the legs. An hour of every instant would take 70 MB. */
export const HOPS_SPAN_MAX: Micros = 120 * SECOND;

export interface ViewsReplay {
  /** The simulated time at which the replay's clock shows 0. */
  readonly origin: Micros;
  /** The first is a keyframe. They have no messages and no election timers, which the replay has itself. */
  readonly deltas: readonly Delta[];
  /** Every instant is recorded, with its legs. */
  readonly hasHops: boolean;
}

export interface HopSpan extends TimeSpan {
  readonly seconds: number;
  readonly isHop: true;
}

function legsIn(parts: Delta["parts"]): readonly Leg[] {
  const id = picturedIn(parts);
  return (id && parts?.[id]?.tables?.legs?.changed) ?? [];
}

/** The processes that watch the servers, such as Redis's sentinel. The picture gives each a lane. */
export function monitorsIn({ deltas }: ViewsReplay): ProcessId[] {
  const ids = deltas.flatMap(({ parts }) => parts?.redis?.tables?.monitors?.changed.map(({ id }) => id) ?? []);
  return [...new Set(ids)];
}

/** The names of the terminals that the picture shows. */
export function terminalsIn({ deltas }: ViewsReplay): string[] {
  const names = deltas.flatMap(({ parts }) => [
    ...(parts?.etcd?.fields.console ? ["t1"] : []),
    ...(parts?.etcd?.tables?.terminals?.changed.map(({ id }) => id) ?? []),
  ]);
  return [...new Set<string>(names)].toSorted();
}

function outlookIn({ deltas }: ViewsReplay): Outlook {
  const legs = new Map<number, Leg>();
  const alarms: Micros[] = [];
  let isElectionShown = deltas[0]?.parts?.register !== undefined;
  for (const { parts, notes = [], status } of deltas) {
    // The whole stack's layers are empty until the first leader, so that election is not worth waiting for.
    for (const leg of legsIn(parts)) if (isElectionShown || leg.cause?.is !== "campaign") legs.set(leg.id, leg);
    for (const { what, at } of notes) if (ALARMS.has(what)) alarms.push(at);
    isElectionShown ||= (status?.leader ?? null) !== null || (parts?.etcd?.fields.revision ?? 0) > 1;
  }
  return { legs: [...legs.values()], alarms };
}

/**
 * The parts of a span that Auto would slow down, on the replay's clock.
 * @param showsEveryWrite a lease's grant gets its time too
 */
export function hopSpans(views: ViewsReplay, { from, to }: TimeSpan, showsEveryWrite = false): HopSpan[] {
  const { origin, hasHops, deltas } = views;
  if (!hasHops) return [];
  const { members, parts, timing } = deltas[0] ?? {};
  const setting = {
    voters: members?.length ?? 1,
    isStepping: showsEveryWrite,
    isAboutRaft: parts?.register !== undefined,
    idleSpeed: timing ? idleSpeedOf({ ...parts, timing }) : 1,
  };
  // The beat of the span's first instant belongs to it.
  const segments = paceLegs(outlookIn(views), origin + from - 1, origin + to, setting);
  return segments.flatMap(({ to: end, speed, speedChange }, i): HopSpan | [] => {
    const span = { from: Math.max(from, (segments[i - 1]?.to ?? 0) - origin), to: Math.min(to, end - origin) };
    const seconds = (span.to - span.from) / SECOND / speed;
    return speedChange === "slowed" && seconds > 0 ? { ...span, seconds, isHop: true } : [];
  });
}

/** A value of each member over the replay's time. */
export function memberTracks<Value>(
  { origin, deltas }: ViewsReplay,
  rowsIn: (delta: Delta) => readonly (readonly [ProcessId, Value])[],
): Map<ProcessId, Track<Value>> {
  const tracks = new Map<ProcessId, (readonly [Micros, Value])[]>();
  for (const delta of deltas)
    for (const [id, value] of rowsIn(delta)) {
      const track = tracks.get(id) ?? [];
      if (track.at(-1)?.[1] !== value) track.push([delta.at - origin, value]);
      tracks.set(id, track);
    }
  return tracks;
}

export const revisionTracks = (views: ViewsReplay): Map<ProcessId, Track<number>> =>
  memberTracks(
    views,
    ({ parts }) => parts?.etcd?.tables?.members?.changed.map(({ id, revision }) => [id, revision]) ?? [],
  );
