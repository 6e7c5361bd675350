/** Arranges a lock's clients and queue entries as rows, and summarises their standings for the headline. */
import {
  isDown,
  type LabClientView,
  type LabView,
  type ProcessId,
  type QueuePlace,
  share,
  type Standing,
} from "../../../engine/index.ts";

export interface LockRow {
  readonly client: LabClientView | null;
  readonly place: QueuePlace | null;
  /** This queue entry owns the lock, whatever its client believes. */
  readonly holds: boolean;
  /** The client whose entry this one watches. */
  readonly watches: ProcessId | null;
}

const keyOf = ({ place, client }: LockRow): string => place?.identity ?? client?.id ?? "";

/** A client may have several queue entries. Only one row represents the client itself. */
export const standsForClient = ({ place }: Pick<LockRow, "place">): boolean => place?.remark === undefined;

/** Cached by view, because the stage and the panel share one, and several runs may be rendered in turn. */
const rowsByLab = new WeakMap<LabView, readonly LockRow[]>();
let latest: readonly LockRow[] = [];

/**
 * Lists the stale holders, then the queue in order, then the rest. Unchanged rows keep their identity, because few of
 * fifty clients change at a time.
 */
export function rowsOf(lab: LabView): readonly LockRow[] {
  const known = rowsByLab.get(lab);
  if (known !== undefined) return known;
  const byKey = new Map(latest.map((row) => [keyOf(row), row]));
  const made = makeRows(lab).map((row) => share(byKey.get(keyOf(row)), row));
  if (made.length !== latest.length || made.some((row, i) => row !== latest[i])) latest = made;
  rowsByLab.set(lab, latest);
  return latest;
}

function makeRows({ queue, clients, held }: LabView): readonly LockRow[] {
  const byId = new Map<ProcessId | null, LabClientView>(clients.map((client) => [client.id, client]));
  const owners = new Map<string | null, ProcessId | null>(queue.map(({ identity, client }) => [identity, client]));
  const holder = held.findLast(({ to }) => to === null)?.identity;
  const entries = queue.map((place) => ({
    client: byId.get(place.client) ?? null,
    place,
    holds: place.identity === holder,
    watches: owners.get(place.watches) ?? null,
  }));
  const queued = new Set(entries.filter(standsForClient).map(({ client }) => client));
  const others = clients
    .filter((client) => !queued.has(client))
    .map((client) => ({ client, place: null, holds: false, watches: null }));
  const isStale = ({ client }: LockRow): boolean => client?.standing === "stale-holder";
  return [...others.filter(isStale), ...entries, ...others.filter((row) => !isStale(row))];
}

/** Who holds the lock, and whether the clients' beliefs agree. */
export type LockVerdict =
  | { readonly is: "overlap"; readonly believers: readonly ProcessId[]; readonly why: string }
  /** The standing of the client that matters most. `paused`: the holder is paused. `dead`: it has crashed. */
  | { readonly is: (typeof BY_WEIGHT)[number] | "paused" | "dead"; readonly id: ProcessId; readonly isGranted: boolean }
  /** `foreign`: a key of no known client holds the lock. `over`: no client will request the lock again. */
  | { readonly is: "foreign" | "free" | "over" };

const BY_WEIGHT = [
  "stale-holder",
  "holder",
  "unaware",
  "releasing",
  "abandoned",
  "manual",
] as const satisfies Standing[];

export function verdictOf({ overlaps, held, clients, queue, goal, isEndless, terminals = {} }: LabView): LockVerdict {
  const open = overlaps.filter(({ to }) => to === null);
  const believers = [...new Set(open.flatMap(({ first, second }) => [first, second]))];
  const why = open.at(-1)?.why;
  if (why !== undefined) return { is: "overlap", believers, why };
  const isLock = goal === "lock" || goal === "lead";
  const isGranted = isLock && held.at(-1)?.to === null;
  for (const is of isLock ? BY_WEIGHT : []) {
    const { id, liveness = "running" } = clients.find(({ standing }) => standing === is) ?? {};
    if (id === undefined) continue;
    return { is: isDown(liveness) ? "dead" : is === "holder" && liveness === "paused" ? "paused" : is, id, isGranted };
  }
  // The owner may be waiting behind the key that it left.
  const owner = isGranted ? clients.find(({ id }) => id === held.at(-1)?.client) : undefined;
  if (isGranted) return owner === undefined ? { is: "foreign" } : { is: "abandoned", id: owner.id, isGranted };
  // A finished run pauses, which would leave a terminal waiting forever.
  const isBusy = queue.length > 0 || Object.values(terminals).some(({ prompt }) => prompt === null);
  return { is: !isBusy && !isEndless && clients.every(hasEnded) ? "over" : "free" };
}

const hasEnded = ({ state, liveness }: LabClientView): boolean =>
  ["done", "gave-up", "failed"].includes(state) || isDown(liveness);

/** Whether an identity is one of a queue's keys or znodes. A lock with one key knows its holder by a lease or a value. */
export const isQueueEntry = ({ lab, lock }: LabView, identity: string | null): boolean =>
  lab === "zookeeper" || identity?.startsWith(`${lock}/`) === true;

/** Whether a client still waits for its turn, although the queue has lost its entry. */
export function hasLapsed(lab: LabView, { state, liveness, loss, identity }: LabClientView): boolean {
  return state === "waiting" && loss !== undefined && !isDown(liveness) && isQueueEntry(lab, identity);
}

/** Whether a Redis client has been told OK, and may not begin until WAIT has answered. */
export const isInWait = ({ replicasAwaited }: LabView, { threads }: LabClientView): boolean =>
  replicasAwaited !== undefined && threads.some(({ step }) => step === "wait");

/** Whether a PostgreSQL client has been granted the lock, and may not begin until it has drawn its fencing token. */
export const awaitsToken = ({ standing, threads }: LabClientView): boolean =>
  standing === "unaware" && threads.some(({ step }) => step === "token");

/** The clients that wait for another's turn to end, with those in the queue first. */
export function waitersOf(lab: LabView): { readonly waiters: readonly ProcessId[]; readonly areQueued: boolean } {
  const rows = rowsOf(lab).filter(
    (row) => row.client?.standing === "waiting" && standsForClient(row) && !hasLapsed(lab, row.client),
  );
  return {
    waiters: rows.flatMap(({ client }) => client?.id ?? []),
    areQueued: rows.every(({ place }) => place !== null),
  };
}
