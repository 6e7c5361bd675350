/** Folds the requests to the resource that a lock protects, and detects lost updates. */
import type { Micros } from "../../base/units.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { TraceEvent } from "../../bus/events.ts";
import type { CounterRead, ResourceView } from "../../trace/lab-view.ts";
import { type LabConfig, RESOURCE } from "../config.ts";
import { isSmaller } from "../resource.ts";

export function newResource({ resource, fenced, fencedReads }: LabConfig): ResourceView {
  return {
    id: RESOURCE,
    fenced,
    writer: null,
    greatest: null,
    writes: [],
    lostUpdates: 0,
    refused: 0,
    ...(fencedReads && { fencedReads }),
    ...(resource === "counter" && { counter: { reads: [], value: 0, accepted: 0 } }),
  };
}

/** The lock's owner and the tenure times that decide whether a write is a lost update. */
export interface Tenures {
  /** According to the servers. */
  readonly owner: ProcessId | null;
  /** When the writer's latest tenure began: at the servers' grant, or else when the writer assumed that it had one. */
  readonly writer: Micros;
  /** The same for the latest tenure that has written. */
  readonly written: Micros;
}

/**
 * A write to the file is a lost update if its client does not own the lock, and it overwrites the owner's value or arrives after a
 * write from a later tenure. Fencing tokens play no part in this, because they are what is being tested.
 */
function isLostUpdate(client: ProcessId, lastWriter: ProcessId | null, { owner, writer, written }: Tenures): boolean {
  return client !== owner && lastWriter !== null && (lastWriter === owner || writer < written);
}

/** A full list may have dropped the read. */
function mayHaveRead(client: ProcessId, value: number, reads: readonly CounterRead[], kept: number): boolean {
  return reads.length >= kept || reads.some((read) => read.client === client && read.value === value);
}

/** Returns the same object if the event changes nothing. */
export function resourceAfter(
  resource: ResourceView,
  { at, id, event }: TraceEvent,
  tenures: Tenures,
  writesKept: number,
): ResourceView {
  switch (event.type) {
    case "resource-fence":
      return { ...resource, fenced: event.on, ...(resource.counter && { fencedReads: event.reads === true }) };
    case "resource-read": {
      const { client, token, value, greatest } = event;
      if (resource.counter === undefined) return resource;
      const read = { client, token, at, event: id, value: value === null ? null : Number(value) };
      const reads = [...resource.counter.reads, read].slice(-writesKept);
      return { ...resource, greatest, counter: { ...resource.counter, reads } };
    }
    case "resource-refused": {
      const { client, token, greatest } = event;
      const write = { client, token, at, event: id, fate: "refused", greatest } as const;
      const { refused, writes } = resource;
      return { ...resource, refused: refused + 1, writes: [...writes, write].slice(-writesKept) };
    }
    case "resource-wrote": {
      const { client, token } = event;
      const { writer, greatest, lostUpdates, writes } = resource;
      const isOld = token !== null && isSmaller(token, greatest);
      const counter = resource.counter && {
        ...resource.counter,
        value: Number(event.value),
        accepted: resource.counter.accepted + 1,
      };
      const before = resource.counter?.value ?? 0;
      const isWrong = counter !== undefined && counter.value - 1 !== before;
      const isMiscount = isWrong && !mayHaveRead(client, counter.value - 1, counter.reads, writesKept);
      // An increment is lost if the counter has changed since it was read, whoever holds the lock.
      const lostUpdate = counter ? isWrong && !isMiscount : isLostUpdate(client, writer, tenures);
      const count = counter && { count: { value: counter.value, expected: counter.accepted } };
      const write = {
        client,
        token,
        at,
        event: id,
        fate: lostUpdate ? "stale" : "accepted",
        greatest: null,
        ...count,
        ...(isMiscount && { miscount: { before } }),
      } as const;
      return {
        ...resource,
        ...(counter && { counter }),
        writer: client,
        greatest: token === null || isOld ? greatest : token,
        lostUpdates: lostUpdates + (lostUpdate ? 1 : 0),
        writes: [...writes, write].slice(-writesKept),
      };
    }
    default:
      return resource;
  }
}
