/** Finds the member that an etcd client is waiting for, and what keeps that member from answering. */
import {
  entryId,
  isBlockingCall,
  isDown,
  isQuorum,
  linked,
  type Micros,
  MS,
  type ProcessId,
  reachedBy,
  type RequestView,
  SECOND,
} from "../../../../engine/index.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { clusterOf, confOf, leaderId, livenessOf } from "../../../shared/view/facts.ts";

export interface Wait {
  readonly client: ProcessId;
  readonly member: ProcessId;
  /** Null if the client waits for a watch event. */
  readonly request: RequestView | null;
}

export type StallCause =
  | "unreachable"
  | "paused"
  | "down"
  | "noQuorum"
  | "slowDisk"
  | "noLeader"
  /** The leader's log does not have the request. */
  | "dropped"
  /** It was forwarded to an earlier leader. */
  | "misdirected"
  /** No fault is left to explain the wait. A request that met a cut is sent again only after a pause. */
  | "overdue";

const OVERDUE: Micros = 2 * SECOND;

/** A shorter fsync holds up nothing that a viewer could notice. */
const SLOW_FSYNC: Micros = 200 * MS;

/** A client may use another member for each request, so it has one only while something is pending there. */
export function waitOf(view: Mirror, client: ProcessId): Wait | null {
  const { etcd } = view;
  if (etcd === null || isDown(livenessOf(client)(view))) return null;
  const request = [...etcd.requests.values()].findLast((one) => one.client === client);
  // A crash closes its member's connections at once, but a client behind a cut does not hear of that.
  const isOpen = ({ member, sentAt }: RequestView): boolean =>
    !isDown(livenessOf(member)(view)) || view.at - sentAt > OVERDUE;
  if (request?.outcome === "pending" && !request.isCancelled && isOpen(request))
    return { client, member: request.member, request };
  // A member that is cut off does not learn that its client has closed a watch.
  const threads = view.lab?.clients.find(({ id }) => id === client)?.threads;
  if (threads?.every(({ waits }) => waits !== "event")) return null;
  const watch = [...etcd.watches.values()].findLast((one) => one.client === client && one.state !== "cancelled");
  return watch === undefined ? null : { client, member: watch.member, request: null };
}

/** The slow disks that are in the middle of an fsync. */
export function busyDisks({ slow, members }: Mirror): Mirror["slow"]["disks"] {
  return slow.disks.filter(({ id, takes }) => takes >= SLOW_FSYNC && (members.get(id)?.fsyncs ?? 0) > 0);
}

/** Whether nothing can commit until a slow fsync ends. */
export function waitsForDisk(view: Mirror): boolean {
  const busy = busyDisks(view).map(({ id }) => id);
  const isReady = (id: ProcessId): boolean => livenessOf(id)(view) === "running" && !busy.includes(id);
  return busy.some((id) => id === leaderId(view)) || (busy.length > 0 && !isQuorum(confOf(view), isReady));
}

export function stallOf(view: Mirror, wait: Wait): StallCause | null {
  const { request } = wait;
  const isOverdue = request !== null && !isBlockingCall(request) && view.at - request.sentAt > OVERDUE;
  return faultBehind(view, wait) ?? (isOverdue && view.lab !== null ? "overdue" : null);
}

function faultBehind(view: Mirror, { client, member, request }: Wait): StallCause | null {
  const { cuts, status, at } = view;
  const liveness = livenessOf(member)(view);
  if (!linked(cuts, client, member)) return "unreachable";
  if (liveness === "paused") return "paused";
  if (isDown(liveness) && request !== null) return "down";
  const hasLeader = status.leader !== null && linked(cuts, member, status.leader);
  const reached = reachedBy({ id: member, liveness }, clusterOf(view)).map(({ id }) => id);
  if (!hasLeader && !isQuorum(confOf(view), (id) => reached.includes(id))) return "noQuorum";
  if (busyDisks(view).some(({ id }) => id === member)) return "slowDisk";
  // A watch misses nothing while the whole cluster waits, but it does while a leader commits without its member.
  if (request === null) return hasLeader || status.leader === null ? null : "noLeader";
  if (waitsForDisk(view)) return "slowDisk";
  if (!hasLeader) return "noLeader";
  if (request.entry !== null)
    return view.etcd?.entries.get(entryId(request.entry))?.stage === "lost" ? "dropped" : null;
  const forwardedAt = request.steps.find(({ stage }) => stage === "forwarded")?.at;
  if (forwardedAt === undefined || at - forwardedAt <= SECOND) return null;
  const electedAt = view.candidacies.findLast(({ outcome, pre }) => outcome === "won" && !pre)?.to ?? 0;
  return forwardedAt < electedAt ? "misdirected" : "dropped";
}
