/** Facts that are read from the view of a run on Redis. */
import {
  type Cause,
  isDown,
  type Leg,
  linked,
  present,
  type ProcessId,
  type RedisView,
  type RedisWrite,
  type SentinelView,
  type Takeover,
} from "../../../../../engine/index.ts";
import { livenessOf } from "../../../../shared/view/facts.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { letterOf } from "../client-model.ts";

export const redisOf = (view: Mirror): RedisView => present(view.redis, "a run on Redis");

export const sentinelOf = (view: Mirror): SentinelView | undefined => [...redisOf(view).monitors.values()][0];

export const lastTakeover = (view: Mirror): Takeover | undefined => [...redisOf(view).takeovers.values()].at(-1);

/** The server whose key decides who holds the lock. It may be down. */
export const primaryOf = (view: Mirror): ProcessId => lastTakeover(view)?.to ?? present(view.memberIds[0], "a server");

export const isRunning = (view: Mirror, id: ProcessId): boolean => livenessOf(id)(view) === "running";

/** The servers that are up, and have this role. */
export function serversAs(view: Mirror, role: "primary" | "replica"): ProcessId[] {
  return (view.lab?.servers ?? []).flatMap((one) =>
    one.role === role && !isDown(livenessOf(one.id)(view)) ? one.id : [],
  );
}

export const writesOn = (view: Mirror, id: ProcessId): readonly RedisWrite[] =>
  redisOf(view).histories.get(id)?.writes ?? [];

export const allWrites = (view: Mirror): RedisWrite[] => view.memberIds.flatMap((id) => writesOn(view, id));

export const writeOf = (view: Mirror, [first]: readonly Leg[]): RedisWrite | undefined =>
  allWrites(view).find(({ id }) => id === first?.entry);

/** The servers that have a write, or had it when they crashed. Only their latest writes are listed. */
export function serversWith(view: Mirror, { id, stream, index }: RedisWrite): ProcessId[] {
  return view.memberIds.filter((server) =>
    writesOn(view, server).some((one) => one.id === id || (one.stream === stream && one.index > index)),
  );
}

/** The key as a write has left it. Undefined if there is none. */
export const keyAfter = (write: RedisWrite | null | undefined): RedisWrite | undefined =>
  write?.effect === "delete" ? undefined : (write ?? undefined);

/** The lock's key on one server, as its last write. During a beat, that write is still on its way to the key. */
export function keyOn(view: Mirror, id: ProcessId): RedisWrite | undefined {
  return keyAfter(
    writesOn(view, id).findLast(({ key, at }) => key === view.lab?.lock && !(view.isInBeat && at === view.at)),
  );
}

export type CommandCause = Extract<Cause, { readonly is: "command" }>;

export const commandOf = ([first]: readonly Leg[]): CommandCause | undefined =>
  first?.cause?.is === "command" ? first.cause : undefined;

/** Why nobody is going to replace the primary. Null if the sentinel can. */
export function failoverObstacle(view: Mirror): "alone" | "noSentinel" | "noReplica" | "misinformed" | null {
  const sentinel = sentinelOf(view);
  if (view.memberIds.length === 1) return "alone";
  if (sentinel?.liveness !== "running") return "noSentinel";
  const watched = sentinel.primary ?? view.memberIds[0];
  const reached = serversAs(view, "replica").filter((id) => isRunning(view, id) && linked(view.cuts, sentinel.id, id));
  if (reached.every((id) => id === primaryOf(view))) return "noReplica";
  return watched === primaryOf(view) ? null : "misinformed";
}

/** What is wrong with the primary, if anything. */
export function primaryFault(view: Mirror): "down" | "paused" | "demoted" | "unreachable" | null {
  const id = primaryOf(view);
  const sentinel = sentinelOf(view);
  if (lastTakeover(view) === undefined) return null;
  if (isDown(livenessOf(id)(view))) return "down";
  if (!serversAs(view, "primary").includes(id)) return "demoted";
  if (!isRunning(view, id)) return "paused";
  return sentinel && !linked(view.cuts, sentinel.id, id) && failoverObstacle(view) === null ? "unreachable" : null;
}

/** What a new primary has of the key that the old one had. */
export function inheritance({ before, after, beforeRestart }: Takeover): {
  readonly is: "kept" | "lost" | "forgot" | "outdated" | "free";
  readonly who: string;
} {
  const had = keyAfter(before);
  const has = keyAfter(after);
  if (had && !has && had.value === keyAfter(beforeRestart)?.value) return { is: "forgot", who: letterOf(had.owner) };
  if (had !== undefined && (had.owner !== has?.owner || had.value === has.value))
    return { is: had.value === has?.value ? "kept" : "lost", who: letterOf(had.owner) };
  return { is: has === undefined ? "free" : "outdated", who: letterOf(has?.owner) };
}
