/** Classifies how a lab's run ended. If several endings apply, the most severe is chosen. */
import { SECOND } from "../../base/units.ts";
import { declarationOf, isLock } from "../../labs/catalog.ts";
import { type LabConfig, paramsOf } from "../../labs/config.ts";
import { clientName } from "../../labs/names.ts";
import { isDown } from "../../sim/sim-process.ts";
import type { LabClientView, LabView, ResourceWrite } from "../../trace/lab-view.ts";
import { covers, type SelfWait, isWaiting } from "./lanes.ts";
import type { ProgramLane, StoryEnding } from "./outcome.ts";

/** A shorter wait on a client's own lock is ignored, because the notification may take a while to arrive. */
const SELF_WAIT_MIN = 2 * SECOND;
/** The wake-ups per acquisition that count as a thundering herd, given more than three acquisitions. */
const HERD_MIN = 1.5;

export function endingOf(
  lab: LabConfig,
  view: LabView,
  lanes: readonly ProgramLane[],
  selfWaits: readonly SelfWait[],
): StoryEnding {
  if (!isLock(lab.system)) return registryEnding(view) ?? counterEnding(lab, view) ?? workEnding(view);
  return (
    writeEnding(view) ??
    beliefEnding(view, lanes) ??
    progressEnding(view) ??
    wasteEnding(view, selfWaits) ??
    orderlyEnding(view)
  );
}

function writeEnding({ resource, held }: LabView): StoryEnding | null {
  const writes = resource?.writes ?? [];
  const isHolders = ({ client, at }: ResourceWrite): boolean =>
    held.some((hold) => hold.client === client && covers(hold, at));
  if (writes.some(({ lostUpdate }) => lostUpdate)) return { is: "lost-update" };
  const refused = writes.filter(({ taken }) => !taken);
  const write = refused.find(isHolders) ?? refused[0];
  if (write === undefined) return null;
  return { is: isHolders(write) ? "holder-refused" : "fenced", who: clientName(write.client) };
}

function beliefEnding({ overlaps, believed, startsAt }: LabView, lanes: readonly ProgramLane[]): StoryEnding | null {
  const counts = overlaps.map(({ from }) => Math.max(2, believed.filter((hold) => covers(hold, from)).length));
  const count = Math.max(...counts);
  const worst = overlaps[counts.indexOf(count)];
  if (worst !== undefined)
    return {
      is: "overlap",
      count,
      from: worst.from - startsAt,
      times: new Set(overlaps.filter((_, i) => counts[i] === count).map(({ from }) => from)).size,
    };
  const mistaken = lanes
    .flatMap(({ name, bands }) => bands.map((band) => ({ name, ...band })))
    .find(({ kind }) => kind === "wrong");
  return mistaken === undefined ? null : { is: "without-lock", who: mistaken.name, from: mistaken.from };
}

function progressEnding({ clients, believed }: LabView): StoryEnding | null {
  const failed = clients.find(({ state }) => state === "failed");
  if (failed !== undefined) return { is: "fails", who: clientName(failed.id) };
  const rivals = clients.filter(
    ({ liveness, program }) => liveness === "running" && declarationOf(program)?.observes === undefined,
  );
  const waiter = rivals.find(({ state }) => isWaiting(state));
  if (waiter !== undefined && rivals.every(({ state }) => state !== "working"))
    return { is: "stuck", who: clientName(waiter.id) };
  return believed.length === 0 ? { is: "nobody-holds" } : null;
}

/** Endings in which mutual exclusion held but time was wasted or nobody took over. */
function wasteEnding({ clients, held }: LabView, selfWaits: readonly SelfWait[]): StoryEnding | null {
  const wait = selfWaits.find(({ span }) => span >= SELF_WAIT_MIN);
  if (wait !== undefined) return { is: "own-lock", ...wait };
  // A lock taken from a terminal has no client, so no belief records it.
  if (held.some(({ client, expired }) => client === null && expired === true)) return { is: "runs-out" };
  const last = clients.find(({ id }) => id === held.at(-1)?.client);
  return last?.liveness === "crashed" && clients.some(({ state }) => state === "gave-up") ? { is: "no-heir" } : null;
}

function orderlyEnding({ clients, believed, withoutHolder, notifications }: LabView): StoryEnding {
  const herd = believed.length > 3 && notifications >= HERD_MIN * believed.length ? notifications : null;
  const gaveUp = clients.filter(({ state }) => state === "gave-up").map(({ id }) => clientName(id));
  return { is: "in-turn", unused: withoutHolder, gaveUp, herd };
}

// In a lab without a lock, the ending is derived from the clients' variables.

function variableOf({ variables }: LabClientView, fact: string): string | undefined {
  return variables.find(({ name }) => name === fact)?.value;
}

function registryEnding({ clients }: LabView): StoryEnding | null {
  const lists = clients.flatMap((client) => variableOf(client, "known") ?? []);
  const missing = clients
    .filter((client) => client.state === "working" && variableOf(client, "registered") !== undefined)
    .find(({ id }) => lists.some((list) => !list.includes(`${id}=`)));
  if (missing !== undefined) return { is: "not-found", who: clientName(missing.id) };
  const versions = clients.flatMap((client) => variableOf(client, "version") ?? []);
  const isCurrent = (list: string): boolean => versions.every((version) => list.endsWith(`=${version}`));
  return lists.length > 0 && lists.every(isCurrent) ? { is: "all-found" } : null;
}

/**
 * A client that crashed may or may not have committed its last increment, so the count is known only within a range.
 */
function counterEnding(lab: LabConfig, { clients }: LabView): StoryEnding | null {
  const value = Math.max(
    ...clients.flatMap((client) => (client.state === "done" ? Number(variableOf(client, "value")) : [])),
  );
  if (!Number.isFinite(value) || clients.some(({ state, liveness }) => state !== "done" && !isDown(liveness)))
    return null;
  const rounds = clients.map(({ state }, i) => ({ isDone: state === "done", count: paramsOf(lab, i).rounds }));
  const most = rounds.reduce((sum, { count }) => sum + count, 0);
  const least = rounds.reduce((sum, { isDone, count }) => sum + (isDone ? count : 0), 0);
  const meant = Math.max(least, Math.min(most, value));
  return { is: value === meant ? "counted" : "miscounted", value, meant };
}

function workEnding({ clients }: LabView): StoryEnding {
  return { is: "finished", count: clients.filter(({ state }) => state === "done").length, of: clients.length };
}
