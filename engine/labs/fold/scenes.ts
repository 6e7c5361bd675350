/** Derives the notes for the sandbox's list of scenes from changes in a lab's state. */
import type { Micros } from "../../base/units.ts";
import type { ProcessId } from "../../sim/command.ts";
import type { Hold, LabView, ResourceWrite } from "../../trace/lab-view.ts";
import type { Note } from "../../trace/view.ts";

type Facts = Pick<LabView, "believed" | "held" | "overlaps" | "resource" | "primaries"> & { readonly at: Micros };
type NoteTuple = readonly [what: string, who: ProcessId | null, event: number, figures?: Note["figures"]];

/** @param runs whether a client is running. A crashed client stops believing without releasing the lock. */
export function labScenes(before: Facts, changes: Partial<Facts>, runs: (id: ProcessId) => boolean): Note[] {
  const { believed, held, overlaps, resource, primaries } = changes;
  const notes: NoteTuple[] = [];
  if (held !== undefined) notes.push(...lossNotes(before, held));
  if (believed !== undefined) {
    notes.push(...acquisitionNotes(before, believed.at(-1), overlaps?.[before.overlaps.length]));
    for (const { client, event } of newlyEndedHolds(before.believed, believed))
      if (client !== null && runs(client)) notes.push(["lock-let-go", client, event]);
  }
  const write = resource?.writes.at(-1);
  if (write !== undefined) notes.push(...writeNotes(write, before.resource?.writes.at(-1)));
  const primary = primaries?.at(-1);
  if (primary?.to === null && primary !== before.primaries.at(-1)) notes.push(["became-primary", primary.server, 0]);
  return notes.map(([what, process, event, figures = {}]) => ({
    what,
    process,
    event,
    figures,
    at: before.at,
    means: "news",
  }));
}

function newlyEndedHolds(before: readonly Hold[], after: readonly Hold[]): Hold[] {
  return before
    .filter(({ to }) => to === null)
    .flatMap((open) => after.findLast(({ from, event }) => from === open.from && event === open.event) ?? [])
    .filter(({ to }) => to !== null);
}

/** Notes for holds that expired, or that ended without the holder noticing. */
function lossNotes({ held, believed }: Facts, after: readonly Hold[]): NoteTuple[] {
  return newlyEndedHolds(held, after).flatMap(({ client, expired, event, from }): NoteTuple[] => {
    const believes = believed.some((belief) => belief.client === client && belief.to === null);
    if (client === null || !(expired === true || believes)) return [];
    // A lock can pass to a waiter that has crashed, and never learns of it.
    const used = believed.some((belief) => belief.client === client && (belief.to ?? Infinity) > from);
    const figures = { believes: Number(believes), used: Number(used) };
    return [[expired === true ? "lock-expired" : "lock-gone", client, event, figures]];
  });
}

function acquisitionNotes(
  before: Facts,
  belief: Hold | undefined,
  overlap: Facts["overlaps"][number] | undefined,
): NoteTuple[] {
  if (belief?.to !== null || belief === before.believed.at(-1)) return [];
  const { client, event, token } = belief;
  if (overlap !== undefined) return [["lock-overlap", client, event, { first: overlap.first, why: overlap.why }]];
  const hold = before.held.at(-1);
  return [[hold?.to === null && hold.client === client ? "lock-taken" : "lock-believed", client, event, { token }]];
}

/** Consecutive writes by one client with the same token and result produce one note. */
function writeNotes(write: ResourceWrite, last: ResourceWrite | undefined): NoteTuple[] {
  const { client, event, taken: isTaken, lostUpdate, value, token, greatest } = write;
  if (last?.client === client && last.taken === isTaken && last.token === token) return [];
  const what = isTaken ? (lostUpdate ? "update-lost" : "resource-written") : "resource-refuses";
  return [[what, client, event, { value, token, greatest }]];
}
