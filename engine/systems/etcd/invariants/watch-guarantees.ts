/**
 * Checks each of etcd's watch guarantees separately, by comparing what a client recorded with the store's full event
 * history (etcd.io/docs, "API guarantees"; tests/robustness/validate).
 */
import type { Event, ResponseHeader, WatchCreateRequest } from "../core/api/messages.ts";
import { eventsOf, isIn, sameKv, type StoreState } from "./model.ts";

export const WATCH_GUARANTEES = {
  /** Every event matches the watch's key range and filters. */
  filter: "events match the request",
  /** Revisions never decrease. */
  ordered: "API guarantees: ordered",
  /** No event is delivered twice. */
  unique: "API guarantees: unique",
  /** The events of one revision come in one response. */
  atomic: "API guarantees: atomic",
  /** No event at or below a progress notification's revision follows it, and progress never decreases. */
  bookmarkable: "API guarantees: bookmarkable",
  /** A watch with a start revision begins with the first event at or after it. */
  resumable: "API guarantees: resumable",
  /** No event is missing between the first and the last one delivered. */
  reliable: "API guarantees: reliable",
  /** The previous value, if included, is correct. */
  "prev-kv": "WatchCreateRequest.prev_kv",
  /** An event has version 1 exactly if the key did not exist before. */
  "is-create": "KeyValue.version",
} as const;
export type WatchGuarantee = keyof typeof WATCH_GUARANTEES;

export interface WatchResponseSeen {
  readonly header: ResponseHeader | null;
  /** Empty for a progress notification. */
  readonly events: readonly Event[];
}

/** One watch as a client saw it. A watch that the client library resumed still counts as one. */
export interface WatchSeen {
  readonly client: string;
  readonly request: WatchCreateRequest;
  /**
   * The first revision that it must see: the requested one, or the one after its creation. 0 if it was never created.
   */
  readonly from: number;
  readonly responses: readonly WatchResponseSeen[];
}

export interface WatchViolation {
  readonly guarantee: WatchGuarantee;
  readonly client: string;
  /** The revision at which the violation appears. */
  readonly revision: number;
  readonly key: string;
}

/** @param last the final state of the history, which links to all earlier states */
export function watchViolations(last: StoreState, watches: readonly WatchSeen[]): readonly WatchViolation[] {
  const past = eventsOf(last);
  return watches.flatMap((watch) => Object.values(CHECKS).flatMap((check) => check(watch, past)));
}

type Check = (watch: WatchSeen, past: readonly Event[]) => readonly WatchViolation[];

const CHECKS: Readonly<Record<WatchGuarantee, Check>> = {
  filter: (watch) =>
    seenBy(watch)
      .filter((event) => !matches(event, watch.request))
      .map((event) => violation(watch, "filter", event)),

  ordered: (watch) => {
    let newest = 0;
    return seenBy(watch).flatMap((event) => {
      const falls = revisionOf(event) < newest;
      newest = Math.max(newest, revisionOf(event));
      return falls ? [violation(watch, "ordered", event)] : [];
    });
  },

  unique: (watch) => {
    const known = new Set<string>();
    return seenBy(watch).flatMap((event) => {
      const name = nameOf(event);
      if (known.has(name)) return [violation(watch, "unique", event)];
      known.add(name);
      return [];
    });
  },

  atomic: (watch) => {
    let lastOfBefore = 0;
    return watch.responses.flatMap(({ events }) => {
      const [first] = events;
      if (first === undefined) return [];
      const split = revisionOf(first) === lastOfBefore;
      lastOfBefore = revisionOf(events.at(-1) ?? first);
      return split ? [violation(watch, "atomic", first)] : [];
    });
  },

  bookmarkable: (watch) => {
    let progress = 0;
    let newest = 0;
    return watch.responses.flatMap(({ header, events }) => {
      const revision = header?.revision ?? 0;
      if (events.length === 0) {
        const falls = revision < progress || revision < newest;
        progress = Math.max(progress, revision);
        return falls ? [{ guarantee: "bookmarkable" as const, client: watch.client, revision, key: "" }] : [];
      }
      newest = Math.max(newest, ...events.map(revisionOf));
      return events
        .filter((event) => revisionOf(event) <= progress)
        .map((event) => violation(watch, "bookmarkable", event));
    });
  },

  resumable: (watch, past) => {
    const [first] = seenBy(watch);
    const reached = reachedBy(watch);
    if (watch.from === 0 || reached === 0) return [];
    const expected = past.find((event) => revisionOf(event) >= watch.from && matches(event, watch.request));
    if (expected === undefined || (first !== undefined && nameOf(first) === nameOf(expected))) return [];
    // If the watch has had only progress notifications, it may not have reached that revision yet.
    if (first === undefined && revisionOf(expected) > reached) return [];
    return [violation(watch, "resumable", expected)];
  },

  reliable: (watch, past) => {
    const seen = seenBy(watch);
    const [first] = seen;
    if (first === undefined) return [];
    const reached = reachedBy(watch);
    const known = new Set(seen.map(nameOf));
    return past
      .filter((event) => revisionOf(event) >= revisionOf(first) && revisionOf(event) <= reached)
      .filter((event) => matches(event, watch.request) && !known.has(nameOf(event)))
      .map((event) => violation(watch, "reliable", event));
  },

  "prev-kv": (watch, past) => {
    const right = new Map(past.map((event) => [nameOf(event), event]));
    return seenBy(watch)
      .filter(({ prevKv }) => prevKv !== null)
      .filter((event) => !sameKv(event.prevKv, right.get(nameOf(event))?.prevKv ?? null))
      .map((event) => violation(watch, "prev-kv", event));
  },

  "is-create": (watch, past) => {
    const right = new Map(past.map((event) => [nameOf(event), event]));
    return seenBy(watch)
      .filter(({ type }) => type === "PUT")
      .filter((event) => (event.kv?.version === 1) !== ((right.get(nameOf(event))?.prevKv ?? null) === null))
      .map((event) => violation(watch, "is-create", event));
  },
};

function seenBy({ responses }: WatchSeen): readonly Event[] {
  return responses.flatMap(({ events }) => events);
}

/** The highest revision up to which the watch claims to have delivered everything. */
function reachedBy({ responses }: WatchSeen): number {
  let reached = 0;
  for (const { header, events } of responses) {
    if (events.length === 0) reached = Math.max(reached, header?.revision ?? 0);
    for (const event of events) reached = Math.max(reached, revisionOf(event));
  }
  return reached;
}

function matches({ type, kv }: Event, { key, rangeEnd, filters }: WatchCreateRequest): boolean {
  const out = type === "PUT" ? "NOPUT" : "NODELETE";
  return kv !== null && isIn(kv.key, key, rangeEnd) && !filters.includes(out);
}

function revisionOf({ kv }: Event): number {
  return kv?.modRevision ?? 0;
}

/**
 * Identifies an event. Key and revision are not enough, because a txn that deletes all keys and then puts one produces
 * two events for that key at one revision.
 */
function nameOf(event: Event): string {
  return `${revisionOf(event)} ${event.type} ${event.kv?.key ?? ""}`;
}

function violation({ client }: WatchSeen, guarantee: WatchGuarantee, event: Event): WatchViolation {
  return { guarantee, client, revision: revisionOf(event), key: event.kv?.key ?? "" };
}
