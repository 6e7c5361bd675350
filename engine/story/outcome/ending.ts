/** Classifies how a lab's run ended. If several endings apply, the most severe is chosen. */
import { type Micros, SECOND } from "../../base/units.ts";
import { declarationOf, isLock, namesOf } from "../../labs/catalog.ts";
import { type LabConfig, paramsOf } from "../../labs/config.ts";
import { clientName } from "../../trace/names.ts";
import { variableOf } from "../../labs/threads.ts";
import { isDown } from "../../bus/sim-process.ts";
import { type Account, holdAt, spansAt } from "../../trace/account.ts";
import type { LabView, ResourceWrite } from "../../trace/lab-view.ts";
import { joined } from "../../trace/spans.ts";
import type { StoryEnding } from "./outcome.ts";

/** A shorter wait on a client's own lock is ignored, because the notification may take a while to arrive. */
const SELF_WAIT_MIN = 2 * SECOND;
/** The wake-ups per acquisition that count as a thundering herd, given more than three acquisitions. */
const HERD_MIN = 1.5;

/** @param account on the story's clock, on which the run ends at `end` */
export function endingOf(lab: LabConfig, view: LabView, account: Account, end: Micros): StoryEnding {
  if (!isLock(lab.system)) return registryEnding(lab, view) ?? counterEnding(lab, view) ?? workEnding(view);
  return (
    writeEnding(account) ??
    beliefEnding(account) ??
    progressEnding(view) ??
    wasteEnding(view, account, end) ??
    orderlyEnding(view)
  );
}

function writeEnding(account: Account): StoryEnding | null {
  const isHolders = ({ client, at }: ResourceWrite): boolean => holdAt(account, at)?.client === client;
  if (account.writes.some(({ fate }) => fate === "stale")) return { is: "lost-update" };
  const refused = account.writes.filter(({ fate }) => fate === "refused");
  const write = refused.find(isHolders) ?? refused[0];
  if (write === undefined) return null;
  return { is: isHolders(write) ? "holder-refused" : "fenced", who: clientName(write.client) };
}

function beliefEnding(account: Account): StoryEnding | null {
  const { overlaps, spans } = account;
  const counts = overlaps.map(({ from }) => Math.max(2, spansAt(account, from, "holder", "stale-holder").length));
  const count = Math.max(...counts);
  const worst = overlaps[counts.indexOf(count)];
  if (worst !== undefined) {
    const times = new Set(overlaps.filter((_, i) => counts[i] === count).map(({ from }) => from)).size;
    return { is: "overlap", count, from: worst.from, times };
  }
  const mistaken = spans.find(({ kind, from, to }) => kind === "stale-holder" && to !== from);
  return mistaken === undefined ? null : { is: "without-lock", who: clientName(mistaken.process), from: mistaken.from };
}

function progressEnding({ clients, believed }: LabView): StoryEnding | null {
  const failed = clients.find(({ state }) => state === "failed");
  if (failed !== undefined) return { is: "fails", who: clientName(failed.id) };
  const rivals = clients.filter(
    ({ liveness, program }) => liveness === "running" && declarationOf(program)?.observes === undefined,
  );
  const waiter = rivals.find(({ standing }) => standing === "waiting" || standing === "unaware");
  if (waiter !== undefined && rivals.every(({ state }) => state !== "working"))
    return { is: "stuck", who: clientName(waiter.id) };
  return believed.length === 0 ? { is: "nobody-holds" } : null;
}

/** Endings in which mutual exclusion held but time was wasted or nobody took over. */
function wasteEnding({ clients }: LabView, { holds, spans }: Account, end: Micros): StoryEnding | null {
  for (const hold of holds)
    for (const { process, from, to } of joined(spans, ["waiting"])) {
      const span = Math.min(to ?? end, hold.to ?? end) - Math.max(from, hold.from);
      if (process === hold.client && span >= SELF_WAIT_MIN) return { is: "own-lock", who: clientName(process), span };
    }
  // A lock taken from a terminal has no client, so no belief records it.
  if (holds.some(({ client, ending }) => client === null && ending === "expired")) return { is: "manual-lock-expired" };
  const last = clients.find(({ id }) => id === holds.at(-1)?.client);
  return last?.liveness === "crashed" && clients.some(({ state }) => state === "gave-up")
    ? { is: "no-successor" }
    : null;
}

function orderlyEnding({ clients, believed, withoutHolder, notifications }: LabView): StoryEnding {
  const herd = believed.length > 3 && notifications >= HERD_MIN * believed.length ? notifications : null;
  const gaveUp = clients.filter(({ state }) => state === "gave-up").map(({ id }) => clientName(id));
  return { is: "in-turn", unused: withoutHolder, gaveUp, herd };
}

// In a lab without a lock, the ending is derived from the clients' variables.

function registryEnding(lab: LabConfig, { clients }: LabView): StoryEnding | null {
  const { variables } = namesOf(lab.system);
  const lists = clients.flatMap((client) => variableOf(client, declarationOf(client.program)?.observedVariable) ?? []);
  const missing = clients
    .filter((client) => client.state === "working" && variableOf(client, variables.registration) !== undefined)
    .find(({ id }) => lists.some((list) => !list.includes(`${id}=`)));
  if (missing !== undefined) return { is: "not-found", who: clientName(missing.id) };
  const versions = clients.flatMap((client) => variableOf(client, variables.version) ?? []);
  const isCurrent = (list: string): boolean => versions.every((version) => list.endsWith(`=${version}`));
  return lists.length > 0 && lists.every(isCurrent) ? { is: "all-found" } : null;
}

/**
 * A client that crashed may or may not have committed its last increment, so the count is known only within a range.
 */
function counterEnding(lab: LabConfig, { clients }: LabView): StoryEnding | null {
  const value = Math.max(
    ...clients.flatMap((client) =>
      client.state === "done" ? Number(variableOf(client, namesOf(lab.system).variables.value)) : [],
    ),
  );
  if (!Number.isFinite(value) || clients.some(({ state, liveness }) => state !== "done" && !isDown(liveness)))
    return null;
  const rounds = clients.map(({ state }, i) => ({ isDone: state === "done", count: paramsOf(lab, i).rounds }));
  const most = rounds.reduce((sum, { count }) => sum + count, 0);
  const least = rounds.reduce((sum, { isDone, count }) => sum + (isDone ? count : 0), 0);
  const expected = Math.max(least, Math.min(most, value));
  return { is: value === expected ? "counted" : "miscounted", value, expected };
}

function workEnding({ clients }: LabView): StoryEnding {
  return { is: "finished", count: clients.filter(({ state }) => state === "done").length, of: clients.length };
}
