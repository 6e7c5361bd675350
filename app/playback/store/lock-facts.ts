/** Derives each client's lock status and the overall verdict, so that the stage and the panels agree. */
import {
  type Hold,
  isDown,
  type LabClientView,
  type LabView,
  type ProcessId,
  type QueuePlace,
  share,
} from "../../../engine/index.ts";

export { clientName as letterOf } from "../../../engine/index.ts";

/**
 * `holds`: the client holds the lock and knows it. `deceived`: it wrongly thinks it does. `unaware`: it holds the lock
 * without knowing. `left`: a queue entry that its client has abandoned. `by-hand`: an entry created at a terminal.
 * `second`: the entry of a client's second mutex.
 */
export type LockStatus =
  | "holds"
  | "deceived"
  | "unaware"
  | "left"
  | "by-hand"
  | "second"
  | "waits"
  | "idle"
  | "done"
  | "gave-up"
  | "failed"
  | "down";

export interface LockRow {
  readonly client: LabClientView | null;
  readonly place: QueuePlace | null;
  readonly lockStatus: LockStatus;
  /** This queue entry owns the lock, whatever its client believes. */
  readonly holds?: boolean;
  /** The row that this entry watches, and that row's client. Null if it watches none. */
  readonly watches: { readonly row: number; readonly client: ProcessId | null } | null;
}

/**
 * Lists the clients that wrongly think they hold the lock, then the queue in order, then the rest. Unchanged rows keep
 * their identity, because few of fifty clients change at a time.
 */
export function rowsOf(lab: LabView): readonly LockRow[] {
  const known = rowsByLab.get(lab);
  if (known !== undefined) return known;
  const before = latest;
  const byKey = new Map(before.map((row) => [keyOf(row), row]));
  const made = makeRows(lab).map((row) => share(byKey.get(keyOf(row)), row));
  const isSame = made.length === before.length && made.every((row, i) => row === before[i]);
  latest = isSame ? before : made;
  rowsByLab.set(lab, latest);
  return latest;
}

/** Cached by view, because the stage and the panel share one, and several runs may be rendered in turn. */
const rowsByLab = new WeakMap<LabView, readonly LockRow[]>();
let latest: readonly LockRow[] = [];

/** A client may have several queue entries. Only one row represents the client itself. */
export function standsForClient({ client, place }: LockRow): boolean {
  return place === null || orphanKind(client, place.identity) === null;
}

export function keyOf({ place, client }: LockRow): string {
  return place?.identity ?? client?.id ?? "";
}

function makeRows(lab: LabView): readonly LockRow[] {
  const { queue, clients } = lab;
  const holder = holderOf(lab);
  const byId = new Map(clients.map((client) => [client.id, client]));
  const placed = (place: QueuePlace): LabClientView | null =>
    place.client === null ? null : (byId.get(place.client) ?? null);
  // A client that has abandoned its entry gets a separate row.
  const queued = new Set(
    queue.filter((place) => orphanKind(placed(place), place.identity) === null).map(({ client }) => client),
  );
  const others = clients
    .filter(({ id }) => !queued.has(id))
    .map(
      (client): LockRow => ({
        client,
        place: null,
        lockStatus: lockStatusOf(client, hasOtherLock(lab, client.id)),
        watches: null,
      }),
    );
  const deceived = others.filter(({ lockStatus }) => lockStatus === "deceived");
  const rowOf = new Map(queue.map(({ identity, client }, i) => [identity, { row: deceived.length + i, client }]));
  const rows = queue.map((place, i): LockRow => {
    const client = placed(place);
    const watches = place.watches === null ? null : (rowOf.get(place.watches) ?? null);
    const isSecond =
      i > 0 && client?.variables.some(({ name, value }) => name === "second" && value === place.identity) === true;
    const lockStatus =
      isSecond && !isDown(client.liveness)
        ? "second"
        : (orphanKind(client, place.identity) ?? lockStatusOf(client, i === 0 && holder !== null));
    return { client, place, lockStatus, watches, holds: i === 0 && holder !== null };
  });
  return [...deceived, ...rows, ...others.filter(({ lockStatus }) => lockStatus !== "deceived")];
}

function hasOtherLock({ believed }: LabView, id: ProcessId): boolean {
  return believed.some(({ client, to, otherLock }) => otherLock === true && client === id && to === null);
}

/** The actual holder, according to the servers. */
export function holderOf({ held }: LabView): Hold | null {
  const last = held.at(-1);
  return last === undefined || last.to !== null ? null : last;
}

/** Classifies a queue entry that no running program owns. Null for an ordinary entry. */
function orphanKind(client: LabClientView | null, identity: string | null): "left" | "by-hand" | null {
  if (client === null) return null;
  if (client.program.endsWith("-by-hand")) return "by-hand";
  if (client.identity === identity || (client.identity === null && isDown(client.liveness))) return null;
  return client.identity !== null || hasEnded(client) ? "left" : null;
}

function lockStatusOf(client: LabClientView | null, reallyHolds: boolean): LockStatus {
  if (client === null) return reallyHolds ? "unaware" : "waits";
  if (client.believes) return reallyHolds ? "holds" : "deceived";
  if (isDown(client.liveness)) return "down";
  if (reallyHolds && client.state === "waiting") return "unaware";
  switch (client.state) {
    case "acquiring":
    case "waiting":
    case "releasing":
    case "working":
      return "waits";
    case "not-started":
      return "idle";
    case "done":
      return "done";
    case "gave-up":
      return "gave-up";
    case "failed":
      return "failed";
  }
}

/** Who holds the lock, and whether the clients' beliefs agree. */
export type LockVerdictKind =
  | { readonly is: "overlap"; readonly first: ProcessId; readonly second: ProcessId; readonly why: string }
  /** `paused`: the holder is paused. `dead`: it has crashed. `left`: it has abandoned the lock. */
  | {
      readonly is: "holds" | "paused" | "dead" | "left" | "by-hand" | "unaware";
      readonly id: ProcessId;
    }
  /** `taken`: the servers have granted the lock to another client. */
  | { readonly is: "deceived"; readonly id: ProcessId; readonly taken: boolean }
  /** `over`: no client will request the lock again. */
  | { readonly is: "foreign" | "free" | "over" };

export function verdictOf(lab: LabView): LockVerdictKind {
  const overlap = lab.overlaps.findLast(({ to }) => to === null);
  if (overlap !== undefined) return { is: "overlap", first: overlap.first, second: overlap.second, why: overlap.why };
  const holder = holderOf(lab);
  const believer = lab.clients.find(({ id, believes }) => believes && !hasOtherLock(lab, id));
  if (believer !== undefined) {
    const { id, liveness } = believer;
    if (holder?.client !== id) return { is: "deceived", id, taken: holder !== null };
    return { is: liveness === "paused" ? "paused" : "holds", id };
  }
  if (holder === null)
    return { is: lab.queue.length === 0 && lab.clients.every(hasEnded) && !awaitsAnswer(lab) ? "over" : "free" };
  const owner = lab.clients.find(({ id }) => id === holder.client);
  if (owner === undefined) return { is: "foreign" };
  return { is: isDown(owner.liveness) ? "dead" : (orphanKind(owner, holder.identity) ?? "unaware"), id: owner.id };
}

/** A finished run pauses, which would leave a terminal waiting forever. */
function awaitsAnswer({ terminals = {} }: LabView): boolean {
  return Object.values(terminals).some(({ prompt }) => prompt === null);
}

const ENDED: ReadonlySet<LabClientView["state"]> = new Set(["done", "gave-up", "failed"]);

function hasEnded(client: LabClientView): boolean {
  return ENDED.has(client.state) || isDown(client.liveness);
}

export function wantsLock({ state, liveness }: LabClientView): boolean {
  return (state === "acquiring" || state === "waiting") && !isDown(liveness);
}

/**
 * The clients that wait, other than for their own grant, with those in the queue first. A restarted client can wait
 * behind the lock that it left.
 */
export function waitersOf(lab: LabView): { readonly waiters: readonly ProcessId[]; readonly areQueued: boolean } {
  const rows = rowsOf(lab).filter(
    (row) => row.client !== null && wantsLock(row.client) && standsForClient(row) && row.holds !== true,
  );
  return {
    waiters: rows.flatMap(({ client }) => client?.id ?? []),
    areQueued: rows.every(({ place }) => place !== null),
  };
}

/** The remaining fraction of a lease, from 1 to 0. It is 1 if there is no expiry. */
export function levelAt({ expiresAt, span }: Pick<QueuePlace, "expiresAt" | "span">, at: number): number {
  return expiresAt === null || span === null ? 1 : Math.max(0, Math.min(1, (expiresAt - at) / Math.max(1, span)));
}
