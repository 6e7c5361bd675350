/** Facts that are read from the view of a run on Redis. */
import {
  type Cause,
  isDown,
  type LabClientView,
  type Leg,
  linked,
  type Micros,
  MS,
  present,
  type ProcessId,
  readingOf,
  type RedisView,
  type RedisWrite,
  type SentinelView,
  type StreamView,
  type Takeover,
  type WaitView,
  WALL_AT_START,
} from "../../../../../engine/index.ts";
import { livenessOf } from "../../../../shared/view/facts.ts";
import { isInWait } from "../../../../shared/view/lock-facts.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";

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

export const lostOn = (view: Mirror, id: ProcessId): RedisWrite | null => redisOf(view).histories.get(id)?.lost ?? null;

/** Whether a history that ends at this place includes the write. The servers' lists are short, so the streams decide. */
function includes(view: Mirror, end: StreamView["after"] | undefined, write: RedisWrite): boolean {
  if (!end) return false;
  return end.stream === write.stream
    ? end.index >= write.index
    : includes(view, redisOf(view).streams.get(end.stream)?.after, write);
}

/** The servers that have a write, or had it when they crashed. */
export function serversWith(view: Mirror, write: RedisWrite): ProcessId[] {
  return view.memberIds.filter((server) => includes(view, writesOn(view, server).at(-1), write));
}

/** Whether a write was copied, and a crash has left it on only one server. */
export function hasLostItsCopy(view: Mirror, write: RedisWrite): boolean {
  const [only, second] = serversWith(view, write);
  return second === undefined && view.memberIds.some((id) => id !== only && includes(view, lostOn(view, id), write));
}

/** Whether a server had this key, lost it in a crash, and has not received it again. */
export function hasForgotten(view: Mirror, id: ProcessId, { value }: RedisWrite): boolean {
  return keyAfter(lostOn(view, id))?.value === value && keyOn(view, id)?.value !== value;
}

/** Whether the client whose key this is has asked for the lock again since. */
export function isOld({ lab }: Mirror, { owner, askedAt }: RedisWrite): boolean {
  return askedAt < (lab?.clients.find(({ id }) => id === owner)?.askedAt ?? 0);
}

/** The WAIT of a client's present attempt, if it has sent one. */
export function waitOf(view: Mirror, client: ProcessId | null | undefined): WaitView | undefined {
  const wait = client ? redisOf(view).waits.get(client) : undefined;
  const askedAt = view.lab?.clients.find(({ id }) => id === client)?.askedAt ?? 0;
  return wait !== undefined && wait.sentAt >= askedAt ? wait : undefined;
}

export const replicasAwaited = ({ lab }: Mirror): number => lab?.replicasAwaited ?? 0;

/** Whether enough replicas have confirmed the key of a client's present attempt, and the client has been told so. */
export function isConfirmed(view: Mirror, client: ProcessId | null | undefined): boolean {
  return (waitOf(view, client)?.result?.count ?? -1) >= replicasAwaited(view);
}

export const isWaitingForCopy = ({ lab }: Mirror, client: LabClientView): boolean =>
  lab !== null && isInWait(lab, client);

/** The servers that still act as a primary, although another has been promoted since. */
export function replacedPrimaries(view: Mirror): ProcessId[] {
  return serversAs(view, "primary").filter((id) => id !== primaryOf(view));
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

/** The time in a timestamp lock's value, counted from the run's start. Null for any other value. */
export function deadlineIn(value: string): Micros | null {
  return /^\d{13}$/.test(value) ? Number(value) * MS - WALL_AT_START : null;
}

/**
 * Whether a server's key is past its TTL, or past the time in its value. No command sees a key after its TTL, but Redis
 * deletes it only a little later.
 */
export function hasExpired(view: Mirror, id: ProcessId, { value, expireAt }: RedisWrite): boolean {
  const reading = readingOf(redisOf(view).clocks.get(id), view.at);
  return (expireAt !== null && expireAt * MS - WALL_AT_START <= reading) || (deadlineIn(value) ?? Infinity) <= view.at;
}

export type CommandCause = Extract<Cause, { readonly is: "command" }>;

export const commandOf = ([first]: readonly Leg[]): CommandCause | undefined =>
  first?.cause?.is === "command" ? first.cause : undefined;

/** Why nobody is going to replace the primary. Null if the sentinel can. */
export function failoverObstacle(view: Mirror): "alone" | "noSentinel" | "noReplica" | "misinformed" | null {
  const sentinel = sentinelOf(view);
  if (view.memberIds.length === 1) return "alone";
  if (sentinel?.liveness !== "running") return "noSentinel";
  const primary = primaryOf(view);
  const isReached = (id: ProcessId): boolean => isRunning(view, id) && linked(view.cuts, sentinel.id, id);
  // A primary that has been demoted counts as a replica, but cannot replace itself.
  const successors = serversAs(view, "replica").filter((id) => id !== primary && isReached(id));
  if (successors.length === 0) return "noReplica";
  // Until its first failover, the sentinel watches the first server.
  const watched = sentinel.primary ?? view.memberIds[0];
  if (watched !== primary) return "misinformed";
  return null;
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

export interface WhoseKey {
  readonly owner: ProcessId | null;
  readonly isOld: boolean;
}

export function whoseKey(view: Mirror, write: RedisWrite | undefined): WhoseKey {
  return { owner: write?.owner ?? null, isOld: write !== undefined && isOld(view, write) };
}

interface Inheritance extends WhoseKey {
  readonly is: "kept" | "lost" | "forgot" | "outdated" | "free";
}

/** What a new primary has of the key that the old one had. */
export function inheritance(view: Mirror, { before, after, beforeRestart }: Takeover): Inheritance {
  const had = keyAfter(before);
  const has = keyAfter(after);
  const about = (key: RedisWrite, is: Inheritance["is"]): Inheritance => ({
    is,
    owner: key.owner,
    isOld: is === "outdated" || isOld(view, key),
  });
  if (had === undefined) return has ? about(has, "outdated") : { is: "free", owner: null, isOld: false };
  if (has === undefined) return about(had, had.value === keyAfter(beforeRestart)?.value ? "forgot" : "lost");
  if (has.value === had.value) return about(had, "kept");
  return has.owner === had.owner ? about(has, "outdated") : about(had, "lost");
}
