/** What the lock view says of a client, worked out of the view's facts: one state, told the same way everywhere. */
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
 * `holds`: believes, and really does. `deceived`: believes, and does not. `unaware`: really holds and does not know it.
 * `left`: a place that its client knows of no more. `by-hand`: made by somebody at a terminal.
 * `second`: the place of a client's second mutex.
 */
export type Standing =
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

export interface Row {
  readonly client: LabClientView | null;
  readonly place: QueuePlace | null;
  readonly standing: Standing;
  /** Its place has the lock, whatever its client believes. */
  readonly holds?: boolean;
  /** The row that it watches, and whose that is; null when it watches none of them. */
  readonly watches: { readonly row: number; readonly client: ProcessId | null } | null;
}

/**
 * First those who believe and are not in the queue: that is the news. Then the queue, in its order; then the rest.
 *
 * Rows that say what they said before are the same objects: with fifty clients, few of them change at a time.
 */
export function rowsOf(lab: LabView): readonly Row[] {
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

/** The stage and the panel ask about the same view; and several worlds may be asked about in turn. */
const rowsByLab = new WeakMap<LabView, readonly Row[]>();
let latest: readonly Row[] = [];

/** A client may have further places in the queue; one row is about the client itself. */
export function standsForClient({ client, place }: Row): boolean {
  return place === null || remainsOf(client, place.identity) === null;
}

export function keyOf({ place, client }: Row): string {
  return place?.identity ?? client?.id ?? "";
}

function makeRows(lab: LabView): readonly Row[] {
  const { queue, clients } = lab;
  const holder = holderOf(lab);
  const byId = new Map(clients.map((client) => [client.id, client]));
  const placed = (place: QueuePlace): LabClientView | null =>
    place.client === null ? null : (byId.get(place.client) ?? null);
  // Who has left something behind stands besides for itself.
  const queued = new Set(
    queue.filter((place) => remainsOf(placed(place), place.identity) === null).map(({ client }) => client),
  );
  const others = clients
    .filter(({ id }) => !queued.has(id))
    .map(
      (client): Row => ({
        client,
        place: null,
        standing: standingOf(client, hasOtherLock(lab, client.id)),
        watches: null,
      }),
    );
  const deceived = others.filter(({ standing }) => standing === "deceived");
  const rowOf = new Map(queue.map(({ identity, client }, i) => [identity, { row: deceived.length + i, client }]));
  const rows = queue.map((place, i): Row => {
    const client = placed(place);
    const watches = place.watches === null ? null : (rowOf.get(place.watches) ?? null);
    const isSecond =
      i > 0 && client?.knows.some(({ name, value }) => name === "second" && value === place.identity) === true;
    const standing =
      isSecond && !isDown(client.liveness)
        ? "second"
        : (remainsOf(client, place.identity) ?? standingOf(client, i === 0 && holder !== null));
    return { client, place, standing, watches, holds: i === 0 && holder !== null };
  });
  return [...deceived, ...rows, ...others.filter(({ standing }) => standing !== "deceived")];
}

function hasOtherLock({ believed }: LabView, id: ProcessId): boolean {
  return believed.some(({ client, to, otherLock }) => otherLock === true && client === id && to === null);
}

/** Who really holds the lock now. */
export function holderOf({ held }: LabView): Hold | null {
  const last = held.at(-1);
  return last === undefined || last.to !== null ? null : last;
}

/** What a place in the queue is that no program stands behind; null: one does. */
function remainsOf(client: LabClientView | null, identity: string | null): "left" | "by-hand" | null {
  if (client === null) return null;
  if (client.program.endsWith("-by-hand")) return "by-hand";
  if (client.identity === identity || (client.identity === null && isDown(client.liveness))) return null;
  return client.identity !== null || hasEnded(client) ? "left" : null;
}

function standingOf(client: LabClientView | null, reallyHolds: boolean): Standing {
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

/** The first thing to be said of a lock: who holds it, and whether that is true. */
export type Verdict =
  | { readonly is: "overlap"; readonly first: ProcessId; readonly second: ProcessId; readonly why: string }
  /** `paused`: it holds, and cannot know. `dead`: the servers keep the lock for one that has crashed; `left`:
   * and it knows no more of it. */
  | {
      readonly is: "holds" | "paused" | "dead" | "left" | "by-hand" | "unaware";
      readonly id: ProcessId;
    }
  /** `taken`: the servers have given it to another. */
  | { readonly is: "deceived"; readonly id: ProcessId; readonly taken: boolean }
  /** `over`: nobody will ask for it any more. */
  | { readonly is: "foreign" | "free" | "over" };

export function verdictOf(lab: LabView): Verdict {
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
  return { is: isDown(owner.liveness) ? "dead" : (remainsOf(owner, holder.identity) ?? "unaware"), id: owner.id };
}

/** A run that is over stands still, and a terminal would wait for ever. */
function awaitsAnswer({ terminals = {} }: LabView): boolean {
  return Object.values(terminals).some(({ prompt }) => prompt === null);
}

const ENDED: ReadonlySet<LabClientView["state"]> = new Set(["done", "gave-up", "failed"]);

function hasEnded(client: LabClientView): boolean {
  return ENDED.has(client.state) || isDown(client.liveness);
}

const WANTS: ReadonlySet<LabClientView["state"]> = new Set(["acquiring", "waiting"]);

/** The clients that wait, other than for their own grant. A restarted client can wait behind the lock that it left. */
export function waitingCount(lab: LabView): number {
  const holder = holderOf(lab);
  const isHolder = (client: LabClientView): boolean =>
    client.id === holder?.client && remainsOf(client, holder.identity) === null;
  return lab.clients.filter((client) => !isHolder(client) && WANTS.has(client.state) && !isDown(client.liveness))
    .length;
}

/** How much of a lease is left, from 1 down to 0. What nothing ends is full. */
export function levelAt({ expiresAt, span }: Pick<QueuePlace, "expiresAt" | "span">, at: number): number {
  return expiresAt === null || span === null ? 1 : Math.max(0, Math.min(1, (expiresAt - at) / Math.max(1, span)));
}
